import { afterEach, jest } from '@jest/globals';
import { NetworkProxy } from '@spool/test-bed/database-proxies.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { forAllTests, startSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { FollowPrimary } from '../../src/features/failover/follow-primary.job.js';
import { dumpOf, runOn, startTwoServers } from './copied-servers.js';

export const name = 'moved';
export const raised = /^\d{15}$/;

export const follow = ({ application }) => application.app.get(FollowPrimary).run();

export const countTasks = async (server) =>
  Number((await runOn(server, name, 'SELECT COUNT(*) AS n FROM tasks'))[0].n);

const now = performance.now.bind(performance);
let skippedMs = 0;

/** Moves the monotonic clock of every replica, until the end of the test. */
export const skip = (seconds: number): void => {
  skippedMs += seconds * 1_000;
  jest.spyOn(performance, 'now').mockImplementation(() => now() + skippedMs);
};

/** Lets replicas look at the address twice, ten seconds apart. That outlasts a blip, or the wait for a missing commit. */
export const followFor10s = async (...replicas): Promise<void> => {
  await Promise.all(replicas.map(follow));
  skip(10);
  await Promise.all(replicas.map(follow));
};

/** Starts two database servers for the tests of a file. */
export const setUpMovingAddress = () => {
  const servers = forAllTests(
    () => startTwoServers(process.env['SPOOL_TEST_DATABASE_URL']),
    async (both) => {
      await Promise.all(both.map((server) => server.close()));
    },
  );
  const cleanUps = [];
  afterEach(async () => {
    jest.restoreAllMocks();
    skippedMs = 0;
    for (const cleanUp of cleanUps.splice(0).toReversed()) await cleanUp();
  });

  /** Spool on the first server, behind an address that can move. It looks at the address only when the test says so. */
  const setUp = async (environment = {}, startAddress = (url) => NetworkProxy.start(url)) => {
    const [first, second] = servers();
    for (const server of servers())
      await runOn(
        server,
        '',
        'SET GLOBAL read_only = OFF',
        `DROP DATABASE IF EXISTS ${name}`,
        `CREATE DATABASE ${name}`,
      );
    const address = await startAddress(first.rootUrl + name);
    const spool = await startSpool({
      environment: { DATABASE_URL: address.url, SPOOL_LOG_LEVEL: 'silent', ...environment },
    });
    cleanUps.push(
      () => address.close(),
      () => spool.close(),
    );
    const startJobs = await stopJobs(spool.application);
    const tasks = new TaskCalls(spool.call);
    return {
      first,
      second,
      address,
      spool,
      tasks,
      startJobs,
      queue: await tasks.makeQueue(),
      copy: async (from, to) => await runOn(to, '', ...(await dumpOf(from, name))),
      moveTo: (server) => address.moveTo(server.rootUrl),
      audit: async (action) => (await spool.call('GET', `/v1/audit?action=database.${action}`)).body.items,
      losses: async () =>
        (await spool.call('GET', '/v1/problems')).body.items.filter(({ kind }) => kind === 'lost-commits'),
      enqueueStatus: async (queue) =>
        (await spool.call('POST', `/v1/queues/${queue}/tasks`, { payload: 1 })).status,
    };
  };

  return { servers, cleanUps, setUp };
};
