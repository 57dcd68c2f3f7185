/** Who gets a task under each kind of limit. */
import { randomUUID } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { hourMs, leasesOf, repeat } from '@spool/test-bed/support/task-calls.js';
import type { Outcomes } from './differences.js';
import { makeQueue, send, type Service, type Taken } from './service.js';

/** No token comes back during a run. */
const hourly = (burst: number) => ({ tasks: 1, perMs: hourMs, burst });

/** The settings of a queue, and an operator's command for it. */
const kinds: Record<string, [settings: object, command?: string, body?: object]> = {
  'no limit': [{}],
  slots: [{ limits: { maxInProgress: 2 } }],
  'slots per key': [{ limits: { perKey: { maxInProgress: 1 } } }],
  'slots of both kinds': [{ limits: { maxInProgress: 2, perKey: { maxInProgress: 1 } } }],
  rate: [{ limits: { rate: hourly(0) } }],
  'rate with a burst': [{ limits: { rate: hourly(3) } }],
  'rate per key': [{ limits: { perKey: { rate: hourly(1) } } }],
  'paused queue': [{}, 'pause'],
  'open breaker': [{ breaker: { probeEveryMs: hourMs } }, 'breaker/open'],
  'paused key': [{}, 'overrides/pause', { limitKey: 'a' }],
  'own slots of a key': [
    { limits: { perKey: { maxInProgress: 1 } } },
    'overrides/set-limits',
    { limitKey: 'a', maxInProgress: 2 },
  ],
  'own rate of a key': [{}, 'overrides/set-limits', { limitKey: 'a', rate: hourly(1) }],
};

const mixedTasks = [
  { payload: 'a1', limitKey: 'a', type: 'report' },
  { payload: 'a2', limitKey: 'a', type: 'report' },
  { payload: 'a3', limitKey: 'a', type: 'mail' },
  { payload: 'b1', limitKey: 'b', type: 'report' },
  { payload: 'b2', limitKey: 'b', type: 'mail' },
  { payload: 'keyless', type: 'report' },
  { payload: 'urgent', limitKey: 'b', type: 'report', priority: 0 },
];

const crews = {
  'one worker': [{}],
  'a worker for each type': ['mail', 'report'].map((type) => ({ workerId: type, types: [type] })),
};

const complete = (service: Service, tasks: readonly Taken[]) =>
  send(service, 'POST', '/v1/tasks/complete', { items: leasesOf(tasks) });

/** In each round the workers take all that they can get, one after the other, and then complete it. */
const rounds = async (
  service: Service,
  [settings, command, body = {}]: (typeof kinds)[string],
  crew: readonly object[],
) => {
  const { address, take } = await makeQueue(service, settings, mixedTasks);
  if (command !== undefined) {
    const { status } = await service.call('POST', `${address}/${command}`, body);
    if (status === 404) return 'no such route';
    if (status !== 200) throw new Error(`${command} got ${status}.`);
  }
  const seen: string[] = [];
  for (;;) {
    const taken: Taken[] = [];
    for (const worker of crew) taken.push(...(await take({ max: 10, ...worker })));
    if (taken.length === 0) return seen.join(', then ') || 'no task';
    seen.push(taken.map(({ payload }) => payload).join(' '));
    await complete(service, taken);
  }
};

const fullQueue = async (service: Service) => {
  const { address } = await makeQueue(service, { limits: { maxLive: 2 } }, mixedTasks);
  const { status, body } = await service.call('POST', `${address}/tasks`, { payload: null });
  return `${status} ${String(body['code'])}`;
};

/** The backlog lasts for at least ten seconds, where a turn takes less than one. A slow machine only prolongs it. */
const backlog = { tasksPerSlot: 200, workMs: 50 };
/** A starved worker may win one slot by luck, so it has to win several. */
const mails = 3;

/** A worker for reports fills all slots and exchanges its tasks, as the libraries do. A worker for mails is idle. */
const turns = async (service: Service, slots: number, limits: object) => {
  let reportsLeft = slots * backlog.tasksPerSlot;
  const { address, take } = await makeQueue(service, { limits }, [
    ...repeat(reportsLeft, { type: 'report', limitKey: 'a', payload: null }),
    ...repeat(mails, { type: 'mail', limitKey: 'a', payload: null }),
  ]);
  const dequeue = { workerId: 'report', types: ['report'], max: slots };
  const exchange = async (done: readonly Taken[]) => {
    const request = { complete: leasesOf(done), dequeue };
    const headers = { 'spool-dequeue-id': randomUUID() };
    return (await send<{ tasks: Taken[] }>(service, 'POST', `${address}/exchange`, request, headers)).tasks;
  };
  let reports = await take(dequeue);
  let mailsInTime = 0;
  let mailing: Promise<void> | undefined;
  const runMail = async () => {
    const taken = await take({ workerId: 'mail', types: ['mail'], waitMs: 20_000 });
    if (reportsLeft > slots) mailsInTime += taken.length;
    if (taken.length > 0) await complete(service, taken);
    mailing = undefined;
  };
  const isUndecided = () => reportsLeft > slots && mailsInTime < mails;
  while (isUndecided()) {
    // The worker for mails asks only while all slots are taken, so that it never finds one free by chance.
    if (reports.length === slots) mailing ??= runMail();
    if (reports.length > 0) await pause(backlog.workMs);
    reportsLeft -= reports.length;
    reports = await (reports.length > 0 ? exchange(reports) : take({ waitMs: 20_000, ...dequeue }));
  }
  if (reports.length > 0) await complete(service, reports);
  await mailing;
  return mailsInTime === mails
    ? 'the mails run beside the backlog'
    : 'the mails starve until the backlog ends';
};

export const observeLimits = async (service: Service): Promise<Outcomes> => {
  const outcomes: Record<string, string> = {};
  for (const [kindName, kind] of Object.entries(kinds))
    for (const [crewName, crew] of Object.entries(crews))
      outcomes[`${kindName}, ${crewName}`] = await rounds(service, kind, crew);
  return {
    ...outcomes,
    'enqueue into a full queue': await fullQueue(service),
    'idle type, one slot': await turns(service, 1, { maxInProgress: 1 }),
    'idle type, two slots': await turns(service, 2, { maxInProgress: 2 }),
    'idle type, slots per key': await turns(service, 2, { perKey: { maxInProgress: 2 } }),
  };
};
