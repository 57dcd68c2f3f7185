import { isDeepStrictEqual } from 'node:util';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { MemorySpool } from '@spool/client/testing';
import {
  memberPaths,
  queueConfiguration,
  schedule,
  scheduleConfiguration,
  scheduleSettings,
} from '@spool/contracts';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import {
  everyQueueSetting,
  everyScheduleSetting,
  pushEnvironment,
  secretSettings,
  valueAt,
} from '@spool/test-bed/support/every-setting.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';

const spool = setUpSpool({ environment: pushEnvironment });

beforeAll(async () => {
  for (const name of ['parked', 'plain']) await spool.call('PUT', `/v1/queues/${name}`, {});
});

const unsetPaths = (paths: string[], sample: object, defaults: object): string[] =>
  paths.filter((path) =>
    [undefined, valueAt(defaults, path)].some((unset) => isDeepStrictEqual(valueAt(sample, path), unset)),
  );

const storedIn = async (table: string, name: string): Promise<unknown> => {
  const [row] = await spool.database.read((sql) =>
    sql.rows<{ configuration: string }>(`SELECT configuration FROM ${table} WHERE name = ?`, [name]),
  );
  return JSON.parse(row?.configuration ?? 'null');
};

describe('Every setting of a queue', () => {
  const rate = { tasks: 1, perMs: 1 };
  const groups = { limits: { rate }, breaker: {}, push: { url: 'http://127.0.0.1:9/' } };

  it('is in everyQueueSetting of every-setting.ts: add a value that is not the default', () => {
    const unset = unsetPaths(
      memberPaths(queueConfiguration),
      everyQueueSetting,
      // Beside a `deadMs`, the default of `keepDead` is false.
      queueConfiguration.parse({ retention: { deadMs: 2_592_000_000 }, ...groups }),
    );
    expect(unset).toEqual(secretSettings);
  });

  it('is set by a PUT, kept by a PATCH that does not name it, and reset by a PUT without it', async () => {
    expect((await spool.call('PUT', '/v1/queues/whole', everyQueueSetting)).body).toMatchObject(
      everyQueueSetting,
    );
    const emptyGroups = memberPaths(queueConfiguration)
      .filter((path) => path.includes('.'))
      .map((path) => [path.split('.')[0], {}]);
    expect(
      (await spool.call('PATCH', '/v1/queues/whole', Object.fromEntries(emptyGroups))).body,
    ).toMatchObject(everyQueueSetting);
    expect((await spool.call('PUT', '/v1/queues/whole', {})).body).toMatchObject(
      queueConfiguration.parse({}),
    );
  });

  it('is set by a PATCH', async () => {
    await spool.call('PUT', '/v1/queues/patched', { retention: { keepDead: false } });
    expect((await spool.call('PATCH', '/v1/queues/patched', everyQueueSetting)).body).toMatchObject(
      everyQueueSetting,
    );
  });

  // The last release refuses to patch a row with a member that it does not know.
  it('is stored by default only if the last release knows it: give a new member of a group no default', async () => {
    const known = {
      maxAttempts: 5,
      backoff: { type: 'exponential', initialMs: 1_000, factor: 2, maxMs: 3_600_000, jitter: 0 },
      keepaliveTimeoutMs: 30_000,
      maxRunMs: 0,
      deadLetter: { mode: 'retain' },
      retention: { completedMs: 86_400_000, deadMs: 2_592_000_000 },
      dedupWindowMs: 600_000,
      ordering: 'scheduled',
      retryOrder: 'compete',
      onDeath: 'advance',
      limits: {},
      breaker: null,
      inheritPriority: false,
      threadScope: 'installation',
      description: '',
      lookahead: 0,
      push: null,
      ttlMs: null,
      onExpiry: 'die',
    };
    expect(await storedIn('queues', 'plain')).toEqual(known);
    await spool.call('PUT', '/v1/queues/groups', groups);
    expect(await storedIn('queues', 'groups')).toEqual({
      ...known,
      limits: { rate: { ...rate, burst: 0 } },
      breaker: {
        minAttempts: 20,
        failureRatio: 0.5,
        windowMs: 10_000,
        probeEveryMs: 5_000,
        rampMs: 0,
        refundAttempts: true,
        errorTypes: [],
      },
      push: { ...groups.push, timeoutMs: 30_000, graceMs: 5_000, concurrency: 10, headers: {} },
    });
  });

  it('is accepted by MemorySpool', async () => {
    const { client } = new MemorySpool({ queues: { parked: {} } });
    await client.declare({ queues: { whole: everyQueueSetting } });
    expect(await client.queues.get('whole')).toMatchObject(everyQueueSetting);
  });
});

describe('Every setting of a schedule', () => {
  const plain = { queue: 'plain', task: { payload: 0 }, specs: [{ cron: '@daily', timeZone: 'UTC' }] };
  const paths = memberPaths(scheduleSettings);

  it('is in everyScheduleSetting of every-setting.ts: add a value that is not the default', () => {
    // Beside a `catchUp`, the default of `catchUpBeyondWindow` is false.
    expect(
      unsetPaths(paths, everyScheduleSetting, scheduleConfiguration.parse({ catchUp: 'all', ...plain })),
    ).toEqual([]);
  });

  it('is in the response: add it to schedule in the contracts, as an optional member', () => {
    expect(paths.filter((path) => !memberPaths(schedule).includes(path))).toEqual([]);
  });

  it('is set by a PATCH, and kept by a PATCH that does not name it', async () => {
    await spool.call('PUT', '/v1/schedules/patched', { ...plain, catchUpBeyondWindow: false });
    for (const patch of [everyScheduleSetting, { task: {} }])
      expect((await spool.call('PATCH', '/v1/schedules/patched', patch)).body).toMatchObject(
        everyScheduleSetting,
      );
  });

  it('is stored by default only if the last release knows it: give a new setting no default', async () => {
    await spool.call('PUT', '/v1/schedules/plain', plain);
    expect(await storedIn('schedules', 'plain')).toEqual({
      task: { type: null, threadId: null },
      specs: plain.specs,
      startAt: null,
      endAt: null,
      jitterMs: 0,
      overlap: 'skip',
      catchUp: 'all',
      catchUpWindowMs: 3_600_000,
    });
  });
});

it('A limit that the last release stores turns off the setting that goes beyond it', async () => {
  await spool.call('PUT', '/v1/queues/limited', {});
  await spool.call('PUT', '/v1/schedules/limited', {
    queue: 'limited',
    task: { payload: 1 },
    specs: [{ everyMs: 1e10 }],
  });
  const settingsAfter = async (ofQueue, ofSchedule) => {
    for (const [table, [path, value]] of [
      ['queues', ofQueue],
      ['schedules', ofSchedule],
    ])
      await byHand(
        spool,
        `UPDATE ${table} SET configuration = JSON_SET(configuration, ?, ?) WHERE name = 'limited'`,
        [path, value],
      );
    return [
      (await spool.call('GET', '/v1/queues/limited')).body.retention.keepDead,
      (await spool.call('GET', '/v1/schedules/limited')).body.catchUpBeyondWindow,
    ];
  };
  expect(await settingsAfter(['$.maxAttempts', 9], ['$.jitterMs', 9])).toEqual([true, true]);
  expect(await settingsAfter(['$.retention.deadMs', 2_000], ['$.catchUpWindowMs', 60_000])).toEqual([
    undefined,
    undefined,
  ]);
});
