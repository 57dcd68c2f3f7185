// @nightly It starts three Galera nodes.
import { setTimeout as pause } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { type Call, callerOf } from '@spool/test-bed/caller.js';
import { GaleraCluster } from '@spool/test-bed/galera.js';
import { ReplicaGroup } from '@spool/test-bed/support/replicas.js';
import { createConnection } from 'mysql2/promise';

const timeoutMs = 300_000;
const rounds = 60;

const calls: Call[] = [];
const cleanUps: (() => unknown)[] = [];

beforeAll(async () => {
  const cluster = await GaleraCluster.start();
  cleanUps.push(() => cluster.close());
  const connection = await createConnection({ uri: cluster.rootUrl });
  await connection.query('CREATE DATABASE spool');
  await connection.end();
  let firstKey: string | undefined;
  for (const url of cluster.nodeUrls.slice(0, 2)) {
    const group = await ReplicaGroup.make({ databaseUrl: `${url}spool` });
    cleanUps.push(() => group.close());
    firstKey ??= group.apiKey;
    const [replica] = await group.start(1);
    calls.push(callerOf(replica.url, firstKey));
  }
  await calls[0]('PUT', '/v1/queues/parts', {});
}, timeoutMs);

afterAll(async () => {
  for (const cleanUp of cleanUps.toReversed()) await cleanUp();
});

const uses: Record<string, (call: Call, queue: string) => ReturnType<Call>> = {
  task: (call, queue) => call('POST', `/v1/queues/${queue}/tasks`, { payload: 1 }),
  schedule: (call, queue) =>
    call('PUT', `/v1/schedules/${queue}`, { queue, specs: [{ cron: '0 0 1 1 *' }], task: { payload: 1 } }),
  join: (call, queue) =>
    call('POST', '/v1/queues/parts/tasks/batch', {
      tasks: [{ payload: 1 }],
      join: { task: { queue, payload: 1 } },
    }),
};

// Two nodes write for a moment whenever the proxy moves the writes.
describe('While two Galera nodes write', () => {
  it.each(Object.keys(uses))(
    'a queue either gets a %s or is deleted',
    async (kind) => {
      const [here, there] = calls;
      const outcomes = new Set<string>();
      // The call that has lost starts earlier in the next round, so that the two calls keep overlapping.
      let leadMs = 0;
      for (let round = 0; round < rounds; round += 1) {
        const queue = `${kind}-${round}`;
        await here('PUT', `/v1/queues/${queue}`, {});
        const [use, deletion] = await Promise.all([
          pause(Math.max(0, leadMs)).then(() => uses[kind](here, queue)),
          pause(Math.max(0, -leadMs)).then(() => there('DELETE', `/v1/queues/${queue}`)),
        ]);
        outcomes.add(`${use.status} ${deletion.status}`);
        leadMs += deletion.status === 204 ? -2 : 2;
      }
      expect([...outcomes].sort()).toEqual(['201 409', '404 204']);
    },
    timeoutMs,
  );
});
