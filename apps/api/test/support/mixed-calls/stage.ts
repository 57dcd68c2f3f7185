/** A stage is a queue with running, ready and ended tasks and used keys, on which the calls of a group meet. */
import { keyOverride, type NewTaskInput, queueConfiguration } from '@spool/contracts';
import { freshName, type TestSpool } from '@spool/test-bed/support/spool.js';
import { hourMs, noBackoff, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { type Answer, type Call, type Item, send } from './calls.js';
import { beginGroup, emptyState, type State } from './model.js';
import { findSerialOrder } from './serial-order.js';

export const allTraits = [
  'maxInProgress',
  'rate',
  'perKey',
  'pausedKey',
  'ownLimit',
  'breaker',
  'lookahead',
  'hold',
  'strictOrder',
  'twoQueues',
  'full',
  'nearlyFull',
  'waitingCaller',
] as const;
export type Trait = (typeof allTraits)[number];

/** `a1` to `a3` are a thread, as are `b1` and `b2`. `a1`, `b1` and `free` run; `done` has completed, and `lost` was released. */
const leasedNames = ['a1', 'b1', 'free', 'done', 'lost'] as const;
export type TaskName = (typeof leasedNames)[number] | 'a2' | 'a3' | 'b2';

const liveTasks = 12;

const settingsOf = (has: (trait: Trait) => boolean) => {
  // The last task of the set-up must still be admitted.
  const maxLive = liveTasks - (has('twoQueues') ? 1 : 0) + (has('full') ? 0 : 1);
  return queueConfiguration.parse({
    backoff: noBackoff,
    keepaliveTimeoutMs: 600_000,
    // Each limit leaves room for one or two of the ready tasks.
    limits: {
      ...(has('maxInProgress') && { maxInProgress: leasedNames.length }),
      ...(has('rate') && { rate: { tasks: 1, perMs: hourMs, burst: has('lookahead') ? 10 : 7 } }),
      ...(has('perKey') && { perKey: { maxInProgress: 2 } }),
      ...((has('full') || has('nearlyFull')) && { maxLive }),
    },
    ...(has('breaker') && { breaker: { minAttempts: 1, failureRatio: 0.01, probeEveryMs: hourMs } }),
    ...(has('lookahead') && { lookahead: 2 }),
    ...(has('strictOrder') && { retryOrder: 'block', onDeath: 'hold' }),
  });
};

export class Stage {
  readonly queue = freshName('queue');
  /** The queue of `b2`. */
  readonly secondQueue: string;
  state: State;
  private readonly tokens = new Map<string, string>();

  constructor(readonly traits: readonly Trait[]) {
    this.secondQueue = this.has('twoQueues') ? freshName('queue') : this.queue;
    this.state = emptyState(
      new Map([
        [this.secondQueue, settingsOf(() => false)],
        [this.queue, settingsOf((trait) => this.has(trait))],
      ]),
    );
  }

  has(trait: Trait): boolean {
    return this.traits.includes(trait);
  }

  /** A thread id or an idempotency key that no other stage uses. */
  own(name: string): string {
    return `${this.queue}-${name}`;
  }

  /** An item for a task, with the token of its own lease or of another task's. */
  item(kind: Item['kind'], name: TaskName, holder: TaskName = name): Item {
    const id = [...this.state.tasks.values()].find(({ stored }) => stored.payload === name)?.stored.id;
    const leaseToken = this.tokens.get(holder);
    if (id === undefined || leaseToken === undefined) throw new Error(`The stage has no lease for ${name}.`);
    return { kind, id, leaseToken };
  }

  /** The enqueue of the set-up that has an idempotency key. */
  get keyedEnqueue(): Call {
    const delay = this.has('waitingCaller') ? { delayMs: hourMs } : {};
    const tasks: NewTaskInput[] = [
      { payload: 'r1', type: 'x', limitKey: 'key' },
      { payload: 'r2', type: 'y', limitKey: 'key', priority: 0 },
      { payload: 'c1', threadId: this.own('c') },
      { payload: 'c2', threadId: this.own('c') },
      { payload: 'first', dedupKey: 'used' },
    ].map((task) => ({ ...task, ...delay }));
    return { verb: 'enqueue', queue: this.queue, tasks, idempotencyKey: this.own('used') };
  }

  async setUp(spool: TestSpool): Promise<void> {
    const { queue, secondQueue } = this;
    const overHttp = new TaskCalls(spool.call);
    for (const [name, settings] of this.state.queues) await overHttp.putQueue(name, settings);
    const member = (payload: string) => ({ payload, threadId: this.own(payload.charAt(0)) });
    const b2 = [{ type: 'x', ...member('b2') }];
    const tasks = [
      ...['a1', 'a2', 'a3'].map((name) => ({ limitKey: 'key', ...member(name) })),
      member('b1'),
      ...['free', 'done', 'lost'].map((payload) => ({ payload })),
    ];
    await this.run(spool, { verb: 'enqueue', queue, tasks });
    const dequeue = { max: leasedNames.length, lookahead: 2 };
    const { claimed = [] } = await this.run(spool, { verb: 'exchange', queue, dequeue });
    for (const { payload, leaseToken } of claimed) this.tokens.set(String(payload), leaseToken);
    await this.run(spool, { verb: 'settle', queue, items: [this.item('complete', 'done')] });
    await this.run(spool, {
      verb: 'settle',
      queue,
      items: [{ ...this.item('release', 'lost'), delayMs: hourMs }],
    });
    await this.run(spool, { verb: 'enqueue', queue: secondQueue, tasks: b2 });
    await this.run(spool, this.keyedEnqueue);
    if (this.has('hold')) {
      await overHttp.command(this.own('a'), 'hold', { reason: 'a test' });
      this.state.heldThreads.add(this.own('a'));
    }
    // One task of the key runs. Its own limit leaves room for one more, or for one more than `perKey` does.
    if (this.has('ownLimit')) await this.override(overHttp, 'set-limits', this.has('perKey') ? 3 : 2);
    if (this.has('pausedKey')) await this.override(overHttp, 'pause', 0);
    beginGroup(this.state);
  }

  private async override(overHttp: TaskCalls, action: 'pause' | 'set-limits', slots: number): Promise<void> {
    const body = { limitKey: 'key', ...(action === 'set-limits' && { maxInProgress: slots }) };
    await overHttp.post(keyOverride, `/v1/queues/${this.queue}/overrides/${action}`, body);
    this.state.ownSlots.set(`${this.queue} key`, slots);
  }

  private async run(spool: TestSpool, call: Call): Promise<Answer> {
    beginGroup(this.state);
    const answer = await send(spool, call);
    const after = findSerialOrder(this.state, [{ call, answer }], { hasCompany: false, hasOverlap: false });
    if (after === null || answer.error !== undefined)
      throw new Error(
        `The set-up of a stage failed: ${JSON.stringify({ traits: this.traits, call, answer })}`,
      );
    this.state = after;
    return answer;
  }
}
