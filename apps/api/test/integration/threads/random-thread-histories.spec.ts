/** Sends random calls to queues that share threads, and checks R35 after each against a record of what the calls did. */
import { beforeAll, expect, it } from '@jest/globals';
import {
  entriesOf,
  oneStrip,
  pageOf,
  pastOfStrip,
  type TaskSummary,
  taskSummary,
  threadEventKind,
  threadHistory,
} from '@spool/contracts';
import { signInAdmin } from '@spool/test-bed/support/callers.js';
import { type Choices, choicesOf, testSeed } from '@spool/test-bed/support/choices.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { expireLeases } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import {
  hourMs,
  idsOf,
  leasesOf,
  noBackoff,
  repeat,
  setUpReplica,
  TaskCalls,
} from '@spool/test-bed/support/task-calls.js';
import { z } from 'zod';
import { ExpireTasks } from '../../../src/features/tasks/expire-tasks.job.js';

const { spool, here } = setUpReplica();
let admin: TaskCalls;

beforeAll(async () => {
  admin = new TaskCalls((await signInAdmin(spool)).call);
  // Tasks expire only within the step `expire`, so that every change has one step as its cause.
  await stopJobs(spool.application, ExpireTasks);
});

const error = { type: 'SecretError', message: 'secret' };
const isLive = ({ state }) => state === 'ENQUEUED' || state === 'IN_PROGRESS';
const isEvent = (entry) => 'kind' in entry;
const isEnding = (entry) => entry.leftThread === true || entry.outcome === 'completed';

/** The calls of a sequence. A step that finds no task in the right state does nothing. */
class Sequence {
  /** The tasks of the thread that Spool had after the last step. */
  tasks: TaskSummary[] = [];
  /** Every task that has been in the thread, with the task whose restart it is. */
  readonly origins = new Map<string, string | undefined>();
  hold = null;
  calls = here;
  reason = '';
  private leases = [];
  private readonly undoable: string[] = [];

  constructor(
    private readonly choices: Choices,
    private readonly queues: readonly string[],
    readonly threadId: string,
  ) {}

  async enqueue(given = {}) {
    const task = { threadId: this.threadId, payload: 'secret', ttlMs: hourMs, ...given };
    await here.enqueueBatch(this.choices.oneOf(this.queues), repeat(1 + this.choices.below(3), task));
  }

  async enqueueVersion() {
    const dedupMode = this.choices.oneOf(['replace', 'debounce']);
    const task = { threadId: this.threadId, payload: this.reason, dedupKey: this.threadId, dedupMode };
    const queue =
      this.tasks.find((one) => isLive(one) && one.dedupKey)?.queue ?? this.choices.oneOf(this.queues);
    await here.call('POST', `/v1/queues/${queue}/tasks`, {
      ...task,
      ...(dedupMode === 'debounce' && { delayMs: 1 }),
    });
  }

  /** Starts the head, unless a task runs, and gives the work the running task with its reserved tasks. */
  async withLease(work) {
    const running = this.tasks.find(({ state }) => state === 'IN_PROGRESS');
    if (running === undefined) {
      const request = { lookahead: this.choices.below(3) };
      this.leases = (await Promise.all(this.queues.map((queue) => here.dequeue(queue, request)))).flat();
    }
    const [lease] = this.leases;
    if (lease !== undefined) await work(lease, lease.reservation ?? []);
  }

  /** Completes the tasks of a lease but the last, whose outcome is given. */
  settle(verb: string, options = {}) {
    return this.withLease(async ({ id, leaseToken, queue }, reserved) => {
      const items = leasesOf([{ id }, ...reserved].map((task) => ({ id: task.id, leaseToken })));
      const last = { ...items.pop(), ...options };
      await here.exchange(
        queue,
        verb === 'complete' ? { complete: [...items, last] } : { complete: items, [verb]: [last] },
      );
    });
  }

  async expire() {
    for (const id of this.some('ENQUEUED'))
      await byHand(spool, `UPDATE tasks SET expiry = NOW(3) WHERE id = ${id} AND expiry IS NOT NULL`);
    await byHand(spool, 'UPDATE expiry_checks SET check_at = NOW(3)');
    await spool.application.app.get(ExpireTasks).run();
  }

  /** Up to two ids of tasks in a state, or in any. */
  some(state?: string): string[] {
    const ids = idsOf(this.tasks.filter((task) => state === undefined || task.state === state));
    return ids.length === 0 ? [] : [...new Set([this.choices.oneOf(ids), this.choices.oneOf(ids)])];
  }

  async post(path: string, ids: readonly string[]) {
    if (ids.length > 0) await this.calls.post(z.unknown(), path, { ids, reason: this.reason });
  }

  async operate(action: string, filter, parameters = {}) {
    if (filter.ids?.length === 0) return;
    const operations = new OperationCalls(this.calls.call);
    const { id } = await operations.create({ action, filter, reason: this.reason, ...parameters });
    const { state } = await operations.until(id, 'at its end', ({ finishedAt }) => finishedAt !== null);
    if (state === 'completed' && ['restart', 'cancel', 'restore', 'move', 'hold'].includes(action))
      this.undoable.push(id);
  }

  move() {
    return this.operate('move', { ids: this.some('ENQUEUED') }, { toQueue: this.choices.oneOf(this.queues) });
  }

  async undo() {
    const id = this.undoable.pop();
    if (id !== undefined) await new OperationCalls(this.calls.call).undo(id);
  }

  async holdOrEnd() {
    const { threadId, reason, hold } = this;
    if (hold?.deadTaskId === undefined)
      await this.calls.command(threadId, hold ? 'release' : 'hold', { reason });
    else
      await this.calls.command(threadId, 'resolve', {
        action: this.choices.oneOf(hold.deadTaskGone ? ['drop', 'skip'] : ['drop', 'skip', 'retry']),
        reason,
      });
  }

  /** Erases a task, of which only events may be left, with the chain of its restarts (R32). */
  async erase() {
    if (this.origins.size === 0) return;
    const chain = new Set([this.choices.oneOf([...this.origins.keys()])]);
    await this.operate('erase', { ids: [...chain] });
    for (const id of chain)
      for (const [copy, origin] of this.origins)
        if (origin !== undefined && (id === copy || id === origin)) chain.add(copy).add(origin);
    for (const id of chain) this.origins.delete(id);
  }
}

const deaths = ['died', 'forwarded', 'discarded', 'held', 'superseded'];
const endHold = {
  run: (s: Sequence) => (s.hold === null ? undefined : s.holdOrEnd()),
  byCaller: ['released', 'dropped', 'restarted'],
};

/** Each step, with the events that it may cause in the name of its caller, and in the name of Spool. */
const steps: Record<
  string,
  { run: (s: Sequence) => unknown; byCaller?: string[]; bySpool?: string[]; weight?: number }
> = {
  enqueue: { run: (s) => s.enqueue(), weight: 5 },
  version: { run: (s) => s.enqueueVersion(), bySpool: ['superseded'], weight: 3 },
  start: { run: (s) => s.withLease(() => undefined) },
  complete: { run: (s) => s.settle('complete'), weight: 2 },
  release: { run: (s) => s.withLease((lease) => here.release([lease])), bySpool: ['superseded'] },
  // A task is superseded only if a newer version arrives while it runs, which separate steps rarely arrange.
  releaseOutdated: {
    run: (s) => s.withLease((lease) => s.enqueueVersion().then(() => here.release([lease]))),
    bySpool: ['superseded'],
    weight: 2,
  },
  fail: { run: (s) => s.settle('fail', { error }), bySpool: deaths, weight: 2 },
  die: { run: (s) => s.settle('fail', { error, retryable: false }), bySpool: deaths, weight: 4 },
  lapse: { run: (s) => s.withLease(({ id }) => expireLeases(spool, [id])), bySpool: deaths },
  takeBack: {
    run: (s) => s.withLease(({ id }) => s.calls.takeBack([id], { reason: s.reason })),
    byCaller: ['died', 'forwarded', 'discarded'],
    bySpool: ['held', 'superseded'],
  },
  expire: { run: (s) => s.expire(), bySpool: ['expired', ...deaths.slice(1)] },
  delete: { run: (s) => s.post('/v1/tasks/delete', s.some()), byCaller: ['deleted'], weight: 2 },
  deleteRunning: {
    run: (s) => s.withLease(({ id }) => s.post('/v1/tasks/delete', [id])),
    byCaller: ['deleted'],
  },
  deleteDead: { run: (s) => s.post('/v1/dead-tasks/delete', s.some('DEAD')), byCaller: ['deleted'] },
  deleteInBulk: { run: (s) => s.operate('delete', { ids: s.some('DEAD') }), byCaller: ['deleted'] },
  restart: {
    run: (s) => s.post('/v1/dead-tasks/restart', s.some('DEAD')),
    byCaller: ['restarted', 'released'],
  },
  restartInBulk: {
    run: (s) => s.operate('restart', { ids: s.some('DEAD') }),
    byCaller: ['restarted', 'released'],
  },
  cancel: { run: (s) => s.operate('cancel', { ids: s.some('ENQUEUED') }), byCaller: ['cancelled'] },
  restore: { run: (s) => s.operate('restore', { ids: s.some('CANCELLED') }) },
  purge: { run: (s) => s.operate('purge', { ids: s.some('ENQUEUED') }), byCaller: ['purged'] },
  move: { run: (s) => s.move() },
  undo: { run: (s) => s.undo(), byCaller: ['cancelled', 'held', 'released'], weight: 2 },
  hold: { run: (s) => s.holdOrEnd(), byCaller: ['held', ...endHold.byCaller] },
  endHold: { ...endHold, weight: 6 },
  erase: { run: (s) => s.erase() },
};
const stepNames = Object.entries(steps).flatMap(([name, { weight = 1 }]) => Array(weight).fill(name));

const readHistory = async (threadId: string, limit: number) => {
  const path = `/v1/threads/${threadId}/history?summary=true&limit=${limit}`;
  const pages = [await admin.read(threadHistory, path)];
  for (let cursor; (cursor = pages.at(-1).nextCursor);)
    pages.push(await admin.read(threadHistory, `${path}&cursor=${cursor}`));
  return { entries: pages.flatMap(entriesOf), summary: pages[0].summary };
};

const readThread = async (threadId: string) => {
  const [history, tasks, { status, body }] = await Promise.all([
    readHistory(threadId, 200),
    admin.read(pageOf(taskSummary), `/v1/tasks?threadId=${threadId}&limit=200`),
    admin.call('GET', `/v1/thread-strip?threadId=${threadId}`),
  ]);
  const strip = status === 404 ? { ended: [], gaps: [], hold: null } : oneStrip.parse(body);
  return { ...history, tasks: tasks.items, strip };
};

/** What the history says of a task in each state, oldest first. */
const stories = {
  ENQUEUED: /^$/,
  IN_PROGRESS: /^$/,
  COMPLETED: /^completed$/,
  DEAD: /^(died|expired)$/,
  RESTARTED: /^(died|expired) restarted$/,
  FORWARDED: /^forwarded$/,
  CANCELLED: /^(cancelled|superseded|expired)$/,
  gone: /^(deleted|purged|discarded|\w+( restarted)? (deleted|dropped))$/,
};

const expectEveryTask = ({ origins }: Sequence, { entries, tasks }): void => {
  const told = entries.filter(
    (entry) => isEnding(entry) || (isEvent(entry) && !['held', 'released'].includes(entry.kind)),
  );
  const byTask = Map.groupBy(told.toReversed(), ({ taskId }) => taskId);
  expect([...byTask.keys()].filter((id) => !origins.has(id))).toEqual([]);
  for (const id of origins.keys()) {
    const [task, own] = [tasks.find((one) => one.id === id), byTask.get(id) ?? []];
    expect({
      id,
      story: own.map((entry) => entry.kind ?? entry.outcome).join(' '),
      endings: own.filter(isEnding).length,
    }).toEqual({
      id,
      story: expect.stringMatching(stories[task?.state ?? 'gone']),
      endings: task && isLive(task) ? 0 : 1,
    });
    for (const event of own.filter(isEvent))
      expect([id, event.taskGone]).toEqual([id, task ? undefined : true]);
    const successorId = task?.restartedAs ?? task?.forwardedAs;
    if (successorId !== undefined) expect(own.at(-1)).toMatchObject({ successorId });
  }
  expect(JSON.stringify(entries.filter(isEvent))).not.toMatch(/secret/i);
};

const expectAgreement = ({ entries, summary, strip }): void => {
  const endings = entries.filter(isEnding).toReversed();
  const completed = endings.filter((entry) => (entry.kind ?? entry.outcome) === 'completed').length;
  const restarted = entries.filter(({ kind }) => kind === 'restarted').length;
  expect(summary).toMatchObject({
    completed,
    restarted,
    notCompleted: endings.length - completed - restarted,
  });
  // The strip has the dead task that holds the thread at its front.
  const frontId = strip.front?.id;
  expect(pastOfStrip(strip).map((one) => one.taskId ?? one.id)).toEqual(
    endings.map(({ taskId }) => taskId).filter((id) => id !== frontId),
  );
};

const keyOf = ({ kind, taskId, at }) => `${kind} ${taskId} ${at}`;

const expectCauses = (sequence: Sequence, name: string, events): void => {
  const { byCaller = [], bySpool = [] } = steps[name];
  const caller = sequence.calls === admin ? { type: 'operator', name: 'admin' } : { type: 'api-key' };
  const reason = expect.stringContaining(name === 'undo' ? 'undone' : sequence.reason);
  // An event `completed` only takes the place of the attempt of a deleted task.
  for (const event of events.filter(({ kind }) => kind !== 'completed')) {
    expect([...byCaller, ...bySpool]).toContain(event.kind);
    expect(event).toMatchObject(
      byCaller.includes(event.kind) ? { by: caller, reason } : { by: { type: 'system' } },
    );
  }
};

/** Runs a step and checks the thread after it. Returns the events of the thread. */
const runStep = async (sequence: Sequence, name: string, before) => {
  await steps[name].run(sequence);
  const thread = await readThread(sequence.threadId);
  const { origins, hold } = sequence;
  for (const { id, restartedFrom } of thread.tasks)
    if (!sequence.tasks.some((one) => one.id === id)) origins.set(id, restartedFrom);
  // An undone restart leaves no trace, and its original is dead again.
  for (const { id, restartedFrom } of name === 'undo' ? sequence.tasks : [])
    if (thread.tasks.some((one) => one.id === restartedFrom && one.state === 'DEAD')) origins.delete(id);
  Object.assign(sequence, { tasks: thread.tasks, hold: thread.strip.hold });

  const events = thread.entries.filter(isEvent);
  const known = new Set(before.map(keyOf));
  const added = events.filter((event) => !known.has(keyOf(event)));
  expectEveryTask(sequence, thread);
  expectCauses(sequence, name, added);
  expectAgreement(thread);
  if (!['erase', 'undo', 'restore'].includes(name)) expect(events.length - added.length).toBe(before.length);
  if (name !== 'erase' && hold?.heldAt !== sequence.hold?.heldAt)
    expect(added.map(({ kind }) => kind)).toContain(sequence.hold ? 'held' : 'released');
  return events;
};

const makeQueues = async (): Promise<string[]> => {
  const common = { maxAttempts: 2, backoff: noBackoff, lookahead: 2 };
  const forward = { mode: 'forward', queue: await here.makeQueue() };
  return await Promise.all(
    [
      { onExpiry: 'cancel' },
      { retryOrder: 'block', onDeath: 'hold' },
      { onDeath: 'hold', maxAttempts: 1 },
      { deadLetter: forward },
      { deadLetter: { mode: 'discard' } },
    ].map((settings) => here.makeQueue({ ...common, ...settings })),
  );
};

const stepsPerSequence = 50;
const leastSequences = Number(process.env['SPOOL_TEST_SEEDS'] ?? 3);
const mostSequences = leastSequences + 30;

it('has each task of a thread in its history, with how it left and who caused that (R35)', async () => {
  const unseen = new Set<string>(threadEventKind.options);
  for (let count = 0; count < leastSequences || (unseen.size > 0 && count < mostSequences); count += 1) {
    const choices = choicesOf(testSeed + count);
    const sequence = new Sequence(choices, await makeQueues(), freshName('account'));
    const names = Array.from({ length: stepsPerSequence }, () => choices.oneOf(stepNames));
    let events = [];
    for (const [index, name] of names.entries()) {
      Object.assign(sequence, { calls: choices.oneOf([here, admin]), reason: `Step ${index}.` });
      events = await runStep(sequence, name, events).catch((cause: Error) => {
        throw new Error(
          `Seed ${testSeed + count} fails after ${names.slice(0, index + 1).join(', ')}: ${cause.message}`,
          { cause },
        );
      });
      for (const { kind } of events) unseen.delete(kind);
    }
    const { threadId } = sequence;
    expect((await readHistory(threadId, 1)).entries).toEqual((await readHistory(threadId, 200)).entries);
    await sequence.operate('erase', { threadId });
    expect((await readHistory(threadId, 200)).entries).toEqual([]);
  }
  expect([...unseen]).toEqual([]);
}, 300_000);
