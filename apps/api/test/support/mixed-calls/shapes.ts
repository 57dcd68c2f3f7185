/** The shapes of call. Those on one stage meet in its threads, tasks and keys. A new option of a call needs a shape. */
import type { FollowUpInput, NewTaskInput } from '@spool/contracts';
import { hourMs } from '@spool/test-bed/support/task-calls.js';
import type { Call, Dequeue, Item } from './calls.js';
import type { Stage, TaskName, Trait } from './stage.js';

export interface Shape {
  readonly name: string;
  /** `unique` is a text that no other call has. */
  readonly callOn: (stage: Stage, unique: string) => Call;
  /** What the stage must have. */
  readonly needs: readonly Trait[];
}

const shape = (name: string, callOn: Shape['callOn'], ...needs: Trait[]): Shape => ({ name, callOn, needs });

const enqueue = ({ queue }: Stage, task: NewTaskInput, more: Partial<Call> = {}): Call => ({
  verb: 'enqueue',
  queue,
  tasks: [task],
  ...more,
});

export const enqueues: readonly Shape[] = [
  shape('enqueue', (on, payload) => enqueue(on, { payload })),
  shape('enqueue a batch into threads', (on, payload) => ({
    verb: 'enqueue',
    queue: on.queue,
    tasks: ['a', 'new', 'new'].map((thread) => ({ payload, threadId: on.own(thread) })),
  })),
  shape(
    'enqueue into the second queue of a thread',
    (on, payload) => enqueue(on, { payload, threadId: on.own('new') }, { queue: on.secondQueue }),
    'twoQueues',
  ),
  shape('enqueue with tags, a type, a priority and a limit key', (on, payload) =>
    enqueue(on, { payload, tags: ['one', 'two'], type: 'x', priority: 1, limitKey: 'key' }),
  ),
  shape('enqueue with an expiry', (on, payload) => enqueue(on, { payload, ttlMs: hourMs })),
  shape('enqueue with a delay', (on, payload) =>
    enqueue(on, { payload, delayMs: hourMs, threadId: on.own('new') }),
  ),
  shape('enqueue an awaited task', (on, payload) => enqueue(on, { payload, awaited: true })),
  shape('enqueue, audited', (on, payload) => enqueue(on, { payload }, { auditedAs: payload })),
  shape('enqueue with a new idempotency key', (on) =>
    enqueue(on, { payload: 'same' }, { idempotencyKey: on.own('new') }),
  ),
  shape('enqueue another task with the new idempotency key', (on, payload) =>
    enqueue(on, { payload, dedupKey: 'new' }, { idempotencyKey: on.own('new') }),
  ),
  shape('repeat an idempotency key', (on) => on.keyedEnqueue),
  shape('reuse an idempotency key', (on, payload) =>
    enqueue(on, { payload }, { idempotencyKey: on.own('used') }),
  ),
  shape('enqueue with a new dedup key', (on) => enqueue(on, { payload: 'same', dedupKey: 'new' })),
  shape('repeat a dedup key', (on) => enqueue(on, { payload: 'first', dedupKey: 'used' })),
  shape('match only the new dedup key', (on, payload) =>
    enqueue(on, { payload, dedupKey: 'new', dedupMatch: 'key' }),
  ),
  shape('take the new dedup key, and conflict with the used one', (on, payload) => ({
    verb: 'enqueue',
    queue: on.queue,
    tasks: ['new', 'used'].map((dedupKey) => ({ payload, dedupKey })),
    idempotencyKey: on.own('new'),
  })),
  shape('replace a task', (on, payload) => enqueue(on, { payload, dedupKey: 'used', dedupMode: 'replace' })),
  shape('debounce a task', (on, payload) =>
    enqueue(on, { payload, dedupKey: 'used', dedupMode: 'debounce', delayMs: hourMs }),
  ),
  shape('enqueue a join', (on, payload) => enqueue(on, { payload, dedupKey: 'new' }, { hasJoin: true })),
  shape('enqueue into a full queue', (on, payload) => enqueue(on, { payload, dedupKey: 'new' }), 'full'),
  shape('enqueue into a missing queue', (on, payload) =>
    enqueue(on, { payload }, { queue: on.own('missing'), idempotencyKey: on.own('new') }),
  ),
  shape('enqueue into a forbidden thread', (on, payload) =>
    enqueue(on, { payload, threadId: on.own('a'), dedupKey: 'new' }, { caller: 'withoutSharedThreads' }),
  ),
];

const dequeue = ({ queue }: Stage, request: Dequeue, more: Partial<Call> = {}): Call => ({
  verb: 'exchange',
  queue,
  dequeue: request,
  ...more,
});

const dequeues: readonly Shape[] = [
  shape('dequeue', (on) => dequeue(on, { max: 1 })),
  shape('dequeue all, with a wait', (on) => dequeue(on, { max: 10, waitMs: 10 })),
  shape('dequeue a type, audited', (on, unique) =>
    dequeue(on, { max: 2, types: ['x'] }, { auditedAs: unique }),
  ),
  shape('dequeue with lookahead', (on) => dequeue(on, { max: 3, types: [null], lookahead: 2 }), 'lookahead'),
  shape(
    'dequeue from the second queue of a thread',
    (on) => dequeue(on, { max: 2 }, { queue: on.secondQueue }),
    'twoQueues',
  ),
  shape('dequeue from a missing queue', (on) => dequeue(on, { max: 1 }, { queue: on.own('missing') })),
];

const settle = ({ queue }: Stage, items: readonly Item[], more: Partial<Call> = {}): Call => ({
  verb: 'settle',
  queue,
  items,
  ...more,
});

const followed = (on: Stage, name: TaskName, ...followUps: FollowUpInput[]): Item => ({
  ...on.item('complete', name, name.startsWith('a') ? 'a1' : name),
  followUps,
});

const settlements: readonly Shape[] = [
  shape('complete a member', (on, result) => settle(on, [{ ...on.item('complete', 'a1'), result }])),
  shape('complete a task twice, audited', (on, unique) =>
    settle(on, [on.item('complete', 'free'), on.item('complete', 'free')], { auditedAs: unique }),
  ),
  shape('fail a member', (on) => settle(on, [on.item('fail', 'a1')])),
  shape('fail a task for an hour', (on) =>
    settle(on, [{ ...on.item('fail', 'free'), retryAfterMs: hourMs }]),
  ),
  shape('let a member die', (on) => settle(on, [{ ...on.item('fail', 'b1'), retryable: false }])),
  shape('release tasks', (on) =>
    settle(on, [on.item('release', 'a1'), { ...on.item('release', 'free'), delayMs: hourMs }]),
  ),
  shape('complete with stale tokens', (on, payload) =>
    settle(on, [
      followed(on, 'done', { payload, dedupKey: 'new' }),
      on.item('complete', 'lost'),
      on.item('complete', 'b1', 'lost'),
      { ...on.item('complete', 'done'), id: '999999999' },
    ]),
  ),
  shape('complete the task of a hidden queue', (on, payload) =>
    settle(on, [followed(on, 'free', { payload, dedupKey: 'new' })], { caller: 'ofOtherQueues' }),
  ),
  shape('complete with follow-ups in threads', (on, payload) =>
    settle(on, [
      followed(
        on,
        'b1',
        { payload, threadId: on.own('new'), queue: on.secondQueue, tags: ['one'], awaited: true },
        { payload, threadId: on.own('a'), ttlMs: hourMs },
      ),
    ]),
  ),
  shape('complete a member with a new dedup key', (on, payload) =>
    settle(on, [followed(on, 'a1', { payload, dedupKey: 'new' })]),
  ),
  shape('complete a task with a new dedup key', (on, payload) =>
    settle(on, [followed(on, 'free', { payload, dedupKey: 'new' })]),
  ),
  shape('complete with a follow-up that conflicts', (on, payload) =>
    settle(on, [
      followed(on, 'a1', { payload, dedupKey: 'new' }, { payload, dedupKey: 'used' }),
      on.item('complete', 'free'),
    ]),
  ),
  shape('complete with a follow-up into a missing queue', (on, payload) =>
    settle(on, [followed(on, 'b1', { payload, queue: on.own('missing') })]),
  ),
  shape('complete with a forbidden follow-up', (on, payload) =>
    settle(on, [followed(on, 'free', { payload })], { caller: 'workOnly' }),
  ),
  shape(
    'complete a reserved member',
    (on, payload) => settle(on, [followed(on, 'a2', { payload, dedupKey: 'new' })]),
    'lookahead',
  ),
  shape(
    'complete reserved members, of which one is refused',
    (on, payload) =>
      settle(on, [
        on.item('complete', 'a1'),
        followed(on, 'a2', { payload, dedupKey: 'used' }),
        followed(on, 'a3', { payload, dedupKey: 'new' }),
      ]),
    'lookahead',
  ),
];

const exchange = (on: Stage, items: readonly Item[], request?: Dequeue, more: Partial<Call> = {}): Call =>
  settle(on, items, { verb: 'exchange', ...(request && { dequeue: request }), ...more });

const exchanges: readonly Shape[] = [
  shape('exchange a member', (on) => exchange(on, [on.item('complete', 'a1')], { max: 1 })),
  shape('exchange a task, audited', (on, unique) =>
    exchange(on, [on.item('complete', 'free')], { max: 2 }, { auditedAs: unique }),
  ),
  shape('exchange a member for a type', (on) =>
    exchange(on, [on.item('complete', 'b1')], { max: 2, types: ['x', 'y'] }),
  ),
  shape('exchange with an id', (on) =>
    exchange(on, [on.item('complete', 'a1')], { max: 10, lookahead: 1 }, { dequeueDigest: '00'.repeat(8) }),
  ),
  shape('exchange a completion and a failure', (on) =>
    exchange(on, [on.item('complete', 'free'), on.item('fail', 'b1')], { max: 10 }),
  ),
  shape('exchange with a follow-up', (on, payload) =>
    exchange(on, [followed(on, 'b1', { payload, dedupKey: 'new', priority: 0, limitKey: 'key' })], {
      max: 2,
    }),
  ),
  shape('exchange with a stale token', (on) => exchange(on, [on.item('fail', 'done')], { max: 1 })),
  shape('exchange in a missing queue', (on, payload) =>
    exchange(
      on,
      [followed(on, 'free', { payload, dedupKey: 'new' })],
      { max: 1 },
      { queue: on.own('missing') },
    ),
  ),
  shape(
    'report a running member',
    (on, payload) =>
      exchange(on, [followed(on, 'a1', { payload, dedupKey: 'new' }), on.item('running', 'a2', 'a1')]),
    'lookahead',
  ),
  shape('report a running task without a thread', (on) => exchange(on, [on.item('running', 'free')])),
  shape(
    'hand reserved members back',
    (on) => exchange(on, [{ ...on.item('running', 'a1'), handBack: true }], { max: 1 }),
    'lookahead',
  ),
  shape(
    'exchange reserved members',
    (on) => exchange(on, [on.item('complete', 'a1'), on.item('fail', 'a2', 'a1')], { max: 10, lookahead: 2 }),
    'lookahead',
  ),
];

export const callsOfWorkers: readonly Shape[] = [...dequeues, ...settlements, ...exchanges];

export const shapes: readonly Shape[] = [...enqueues, ...callsOfWorkers];
