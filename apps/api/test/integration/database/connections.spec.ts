// @nightly It starts a database server of its own, and waits for idle connections to close.
import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, describe, expect, it } from '@jest/globals';
import { type HooksOf, NetworkProxy } from '@spool/test-bed/database-proxies.js';
import { DatabaseServer } from '@spool/test-bed/database-server.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { forAllTests, freshName } from '@spool/test-bed/support/spool.js';
import { neverMs, setUpTimers } from '@spool/test-bed/support/timers.js';
import type { PoolConnection } from 'mysql2';
import { createConnection, type RowDataPacket } from 'mysql2/promise';
import { connectDataSource, openConnection } from '../../../src/database/data-source.js';
import { Database } from '../../../src/database/database.js';
import { throughRewritingProxy } from '../../support/rewriting-proxy.js';

const server = forAllTests(
  () => DatabaseServer.start(),
  (started) => started.close(),
);
const root = forAllTests(
  () => createConnection(server().url),
  async (connection) => connection.destroy(),
);
const timers = setUpTimers();

const cleanUps: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).toReversed()) await cleanUp();
});

const open = async (url: string, poolSize = 10): Promise<Database> => {
  const dataSource = await connectDataSource({ url, poolSize });
  cleanUps.push(() => dataSource.destroy());
  return new Database(dataSource);
};

const select = (database: Database, value = '1') =>
  database.read((sql) => sql.rows(`SELECT ${value} AS value`));

const statusOf = async (name: string): Promise<number> => {
  const [[row]] = await root().query<RowDataPacket[]>('SHOW GLOBAL STATUS LIKE ?', [name]);
  return Number(row?.['Value']);
};

const startProxy = async (url: string, hooksOf?: HooksOf) => {
  const proxy = await NetworkProxy.start(url, hooksOf);
  cleanUps.push(() => proxy.close());
  return proxy;
};

/** Each leaves no room for another connection of the user, and returns the function that makes room again. */
const limits = {
  MAX_USER_CONNECTIONS: async (user: string) => {
    const other = await createConnection(urlOf(user));
    cleanUps.push(() => other.destroy());
    await root().query(`ALTER USER ${user} WITH MAX_USER_CONNECTIONS 1`);
    return () => root().query(`ALTER USER ${user} WITH MAX_USER_CONNECTIONS 100`);
  },
  max_connections: async () => {
    const lift = () => root().query('SET GLOBAL max_connections = 151');
    cleanUps.push(lift);
    const others = await Promise.all(Array.from({ length: 10 }, () => createConnection(server().url)));
    cleanUps.push(() => Promise.all(others.map((other) => other.end())));
    await root().query('SET GLOBAL max_connections = 10');
    return lift;
  },
};

const urlOf = (username: string): string =>
  Object.assign(new URL(server().url), { username, password: 'secret' }).href;

describe.each(Object.entries(limits))('A pool at the limit of %s', (_, impose) => {
  /** A pool with one open connection, which may open no other. */
  const setUp = async (poolSize = 10) => {
    const user = freshName('limited').replace('-', '_');
    // The server counts the connections of a user only while the user has a limit.
    await root().query(`CREATE USER ${user} IDENTIFIED BY 'secret' WITH MAX_USER_CONNECTIONS 100`);
    await root().query(`GRANT ALL ON ${new URL(server().url).pathname.slice(1)}.* TO ${user}`);
    const proxy = await startProxy(urlOf(user));
    const database = await open(proxy.url, poolSize);
    await select(database);
    const lift = await impose(user);
    const before = proxy.connections;
    return { database, lift, attempts: () => proxy.connections - before };
  };

  it.each([
    [10, 9],
    [100, 16],
  ])('of size %i serves 200 callers over its open connection after %i refusals', async (size, refusals) => {
    timers.set({ connectionBackoffMs: neverMs });
    const { database, attempts } = await setUp(size);
    const reads = Array.from({ length: 200 }, () => select(database, 'SLEEP(0.002)'));
    expect(await Promise.all(reads)).toHaveLength(200);
    expect(attempts()).toBe(refusals);
  });

  it('opens connections again once there is room, while its open one is still busy', async () => {
    const { database, lift, attempts } = await setUp();
    await database.pool.use(async () => {
      const reads = Promise.all(Array.from({ length: 40 }, () => select(database)));
      await until('attempts after a backoff', () => attempts() > 10);
      await lift();
      expect(await reads).toHaveLength(40);
    });
  });

  it('gives all callers the same refusal if it has no open connection, and recovers', async () => {
    const { database, lift, attempts } = await setUp();
    await database.pool.use(async (connection) => connection.discard());
    const ends = await Promise.allSettled(Array.from({ length: 200 }, () => select(database)));
    for (const end of ends) expect(end).toMatchObject({ reason: { code: 'unavailable' } });
    expect(attempts()).toBeLessThan(50);
    await lift();
    expect(await select(database)).toHaveLength(1);
  });
});

describe('The pools of an account that may have 6 connections', () => {
  const setUp = async () => {
    const user = freshName('shared').replace('-', '_');
    await root().query(`CREATE USER ${user} IDENTIFIED BY 'secret' WITH MAX_USER_CONNECTIONS 100`);
    await root().query(`GRANT ALL ON ${new URL(server().url).pathname.slice(1)}.* TO ${user}`);
    const openEmpty = async (size: number) => {
      const database = await open(urlOf(user), size);
      await database.pool.use(async (connection) => connection.discard());
      return database;
    };
    const openReplica = async () => {
      const [main, urgent] = [await openEmpty(10), await openEmpty(3)];
      main.pool.yieldTo(urgent.pool);
      return { main, urgent };
    };
    const replicas = [await openReplica(), await openReplica()];
    await root().query(`ALTER USER ${user} WITH MAX_USER_CONNECTIONS 6`);
    const sessions = async () => {
      const query = 'SELECT id AS id FROM information_schema.processlist WHERE user = ?';
      return (await root().query<RowDataPacket[]>(query, [user]))[0].map((row) => row['id']);
    };
    const killAll = async () => {
      for (const id of await sessions())
        await root()
          .query(`KILL ${id}`)
          .catch(() => undefined);
    };
    return { replicas, sessions, killAll };
  };

  /** Keeps 20 callers busy until the test ends. */
  const load = (database: Database, work = () => select(database, 'SLEEP(0.01)')) => {
    const state = { isOver: false, done: 0 };
    const loops = Array.from({ length: 20 }, async () => {
      while (!state.isOver)
        await work().then(
          () => (state.done += 1),
          () => pause(10),
        );
    });
    cleanUps.push(() => Promise.all(loops));
    cleanUps.push(() => (state.isOver = true));
    return state;
  };

  const isServed = (database: Database) =>
    select(database).then(
      () => true,
      () => false,
    );

  it('serve the reserved pool at once, each time that the connections are killed under load', async () => {
    const { replicas, killAll } = await setUp();
    const [{ main, urgent }] = replicas;
    const state = load(main);
    for (let round = 0; round < 4; round += 1) {
      const before = state.done;
      await until('work on the main pool', () => state.done > before + 50);
      expect(await select(urgent)).toHaveLength(1);
      await killAll();
    }
  });

  it('serve the reserved pool while every connection of the main pool is stuck', async () => {
    const { replicas, sessions, killAll } = await setUp();
    const [{ main, urgent }] = replicas;
    const { promise: stuck, resolve } = Promise.withResolvers<[]>();
    let work = () => select(main, 'SLEEP(0.01)');
    const state = load(main, () => work());
    cleanUps.push(() => resolve([]));
    await until('work on the main pool', () => state.done > 50);
    await killAll();
    work = () => main.pool.use(() => stuck);
    await until('every slot is taken', async () => (await sessions()).length === 6);
    expect(await select(urgent)).toHaveLength(1);
  });

  it('leave room for the reserved pool of another replica', async () => {
    const [busy, other] = (await setUp()).replicas;
    const state = load(busy.main);
    await until('work on the busy replica', () => state.done > 100);
    load(other.main);
    await until('a connection for the other replica', () => isServed(other.urgent));
    expect(await select(busy.urgent)).toHaveLength(1);
  });
});

describe('The driver', () => {
  it('closes an idle connection so that the server does not count it as aborted', async () => {
    const proxy = await startProxy(server().url);
    const database = await open(proxy.url, 2);
    await until('the first connection has closed', () => proxy.connections - proxy.open.size === 1);
    const aborted = await statusOf('Aborted_clients');
    await Promise.all([select(database), select(database)]);
    await until('the spare connection has closed', () => proxy.connections - proxy.open.size === 2);
    expect(await statusOf('Aborted_clients')).toBe(aborted);
  });

  it('is given another connection if its own question for the character set is refused', async () => {
    // The driver asks only if the server does not report the change, as some proxies do not.
    await root().query("SET GLOBAL session_track_system_variables = ''");
    let refusals = 0;
    const refuse = (statement: string): string => {
      if (refusals === 0 || !statement.endsWith('SELECT @@character_set_client')) return statement;
      refusals -= 1;
      return `${statement}_unknown`;
    };
    await throughRewritingProxy(
      server().url,
      () => refuse,
      async (url) => {
        const database = await open(url);
        refusals = 1;
        expect(await select(database)).toHaveLength(1);
        expect(refusals).toBe(0);
      },
    );
  });

  it.each<[string, (bytes: Buffer) => number]>([
    // The byte before a value is its length.
    ['a row', (bytes) => bytes.indexOf('intact') - 1],
    // The byte after the header says that the sign-in has succeeded.
    ['the end of the sign-in', (bytes) => (bytes[3] === 2 ? 4 : -1)],
  ])('is given another connection if %s arrives damaged', async (_, findByte) => {
    let damages = 0;
    const { url } = await startProxy(server().url, () => ({
      toClient: (bytes, pass) => {
        if (damages > 0 && findByte(bytes) >= 0) {
          damages -= 1;
          bytes[findByte(bytes)] = 200;
        }
        pass(bytes);
      },
    }));
    const database = await open(url);
    await database.pool.use(async (connection) => connection.discard());
    damages = 1;
    expect(await select(database, "'intact'")).toEqual([{ value: 'intact' }]);
    expect(damages).toBe(0);
  });

  it('may report several errors of one connection without ending the process', async () => {
    const { dataSource } = await open(server().url);
    const pooled = (await dataSource.driver.obtainMasterConnection()) as PoolConnection;
    const plain = await openConnection({ url: server().url });
    cleanUps.push(() => plain.destroy());
    cleanUps.push(() => pooled.destroy());
    // The connection of the promise API passes on the events of the one that it wraps.
    for (const connection of [pooled, Reflect.get(plain, 'connection') as PoolConnection])
      for (const error of ['timed out', 'bad TLS record'])
        expect(connection.emit('error', new Error(error))).toBe(true);
  });
});
