/** Builds a day's database once for each schema and size, and gives each run a copy. */
import { existsSync } from 'node:fs';
import { cp, mkdtemp, open, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { apiProgramOf } from '../checkouts.js';
import type { Endpoint } from '../sides/side.js';
import { withConnection } from './connection.js';
import { withDayServer } from './day-server.js';
import { fillDay } from './fill.js';
import { dayQueues, type DayShape, keptForMs, periodsOf, scopedQueue, shapeOf } from './shape.js';
import { withSpool } from './with-spool.js';

export interface KeptDay {
  /** The server's data, and the credentials of Spool. */
  readonly directory: string;
  readonly shape: DayShape;
}

/** Written last, so a folder without it is an interrupted build. */
const shapeFile = 'day.json';
const retention = { completedMs: keptForMs, deadMs: keptForMs };
/** The day's last attempts must have ended. */
const endsAgoMs = 10_000;
const fillOptions = ['--innodb-buffer-pool-size=4G', '--innodb-doublewrite=OFF', '--performance-schema=OFF'];

const newestMigrationOf = async (checkout: string | undefined): Promise<number> => {
  const files = await readdir(path.join(path.dirname(apiProgramOf(checkout)), 'database/migrations'));
  return Math.max(...files.map((file) => Number(/^\d+/.exec(file)?.[0] ?? 0)));
};

/** The checkout's own service makes the schema and the queues. */
const createQueues = (endpoint: Endpoint): Promise<void> =>
  withSpool(endpoint, async (side) => {
    for (const name of dayQueues)
      await side.client.queues.put(name, {
        retention,
        ...(name === scopedQueue ? { threadScope: 'queue' } : {}),
      });
  });

const build = async (endpoint: Endpoint, periods: number): Promise<void> => {
  const { directory } = endpoint;
  console.error(`Building a day's database in ${directory}`);
  const startedAtMs = Date.now();
  const shape = shapeOf(periods, startedAtMs - endsAgoMs);
  await rm(directory, { recursive: true, force: true });
  await withDayServer(endpoint, fillOptions, async (own, stop) => {
    await createQueues(own);
    await withConnection(own.url, async (connection) => {
      await connection.query('ALTER INSTANCE DISABLE INNODB REDO_LOG');
      await fillDay(connection, shape);
      await connection.query('ALTER INSTANCE ENABLE INNODB REDO_LOG');
    });
    await stop();
  });
  await writeFile(path.join(directory, shapeFile), JSON.stringify(shape));
  console.error(`Built in ${Math.round((Date.now() - startedAtMs) / 1_000)} s`);
};

/** The day in the schema of the endpoint's checkout. */
export const findOrBuildDay = async (endpoint: Endpoint, size: number): Promise<KeptDay> => {
  const { checkout, keptFolder = endpoint.directory } = endpoint;
  const periods = periodsOf(size);
  const directory = path.join(keptFolder, `day-${await newestMigrationOf(checkout)}-${periods}`);
  const file = path.join(directory, shapeFile);
  if (!existsSync(file)) await build({ ...endpoint, directory }, periods);
  return { directory, shape: JSON.parse(await readFile(file, 'utf8')) as DayShape };
};

/** Without the sync, the operating system would write the copy during the measurement. */
const copyToDisk = async (from: string, to: string): Promise<void> => {
  await cp(from, to, { recursive: true });
  for (const name of await readdir(to, { recursive: true })) {
    const file = await open(path.join(to, name));
    await file.sync();
    await file.close();
  }
};

/** Runs a server with further options over a copy of the day, and deletes the copy afterwards. */
export const withCopyOf = async <Result>(
  day: KeptDay,
  endpoint: Endpoint,
  options: readonly string[],
  use: (copy: Endpoint) => Promise<Result>,
): Promise<Result> => {
  const directory = await mkdtemp(path.join(endpoint.directory, 'copy-'));
  try {
    await copyToDisk(day.directory, directory);
    return await withDayServer({ ...endpoint, directory }, options, use);
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
};
