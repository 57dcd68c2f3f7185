import { afterStart, allowedStarts, type Candidate, noRounds, type Rounds } from '@spool/oracle/rounds.js';
import type { Finding } from '../history.js';

export interface KnownTask extends Candidate {
  readonly id: string;
  readonly type: string;
  readonly scheduledAtMs: number;
  /** Until this time, the task may be in the main lane, where claims miss it behind many other tasks. */
  readonly mayBeMissedUntilMs: number;
}

/** A dequeue that holds no other task of its queue, and its response. */
export interface Dequeue {
  readonly replica: number;
  readonly startedAtMs: number;
  readonly max: number;
  readonly types?: readonly string[] | undefined;
  readonly ids: readonly string[];
}

/** A claim reads about 20 entries of the main lane, and 500 more among keyed tasks. With fewer, it misses no task. */
const minHiding = { withoutKey: 10, keyed: 500 };

const nameOf = ({ id, limitKey, priority }: KnownTask): string =>
  `task ${id} (${limitKey ?? 'no key'}, priority ${priority})`;

/** The ready tasks of a queue with one caller, against which each of its dequeues is judged (R20, L3, L10). */
export class KnownQueue {
  readonly paused = new Set<string>();
  private ready: KnownTask[] = [];
  private readonly rounds = new Map<string, Rounds>();

  constructor(
    readonly name: string,
    private readonly slotsPerKey = Infinity,
    /** How many tasks one key may start while another waits. Defaults to the oracle's bound. */
    private readonly startsAhead?: number,
  ) {}

  /** Adds tasks in the order of their ids, which the stable sort keeps. */
  add(tasks: readonly KnownTask[]): void {
    this.ready = [...this.ready, ...tasks].sort(
      (left, right) => left.priority - right.priority || left.scheduledAtMs - right.scheduledAtMs,
    );
  }

  forgetRounds(): void {
    this.rounds.clear();
  }

  /** Removes the tasks of a dequeue, and returns the first thing that is wrong with them. */
  take(dequeue: Dequeue): Finding | null {
    const { replica, types, ids, max } = dequeue;
    const name = JSON.stringify([replica, types?.toSorted()]);
    const started: KnownTask[] = [];
    const isDealt = this.isDealt(dequeue);
    for (const id of ids) {
      const task = this.ready.find((one) => one.id === id);
      if (task === undefined) return { rule: 'R2', text: `task ${id} was handed out, and was not ready` };
      if (task.limitKey !== null && this.paused.has(task.limitKey))
        return { rule: 'L10', text: `task ${id} was handed out while the key ${task.limitKey} was paused` };
      const startable = this.startable(dequeue, started);
      const seen = this.certainlySeen(startable, dequeue, task);
      const rounds = (isDealt ? this.rounds.get(name) : undefined) ?? noRounds;
      const fault = faultOf(task, startable, seen, allowedStarts(rounds, seen, this.startsAhead));
      if (fault !== null) return { rule: 'R20', text: `a worker got ${nameOf(task)} ${fault}` };
      this.rounds.set(name, isDealt ? afterStart(rounds, seen, task) : noRounds);
      this.ready = this.ready.filter((one) => one !== task);
      started.push(task);
    }
    const [left] = ids.length < max ? this.startable(dequeue, started) : [];
    if (left === undefined) return null;
    return { rule: 'R20', text: `a worker got ${ids.length} of ${max} tasks, and not ${nameOf(left)}` };
  }

  /** While a queue has no lane, a claim takes the first tasks without a key before it deals. */
  private isDealt({ startedAtMs }: Dequeue): boolean {
    return (
      this.ready.every(({ limitKey }) => limitKey !== null) ||
      this.ready.some((task) => task.limitKey !== null && task.mayBeMissedUntilMs < startedAtMs)
    );
  }

  private startable({ types }: Dequeue, started: readonly KnownTask[]): KnownTask[] {
    const hasRoom = (key: string): boolean =>
      !this.paused.has(key) && started.filter(({ limitKey }) => limitKey === key).length < this.slotsPerKey;
    return this.ready.filter(
      ({ type, limitKey }) => types?.includes(type) !== false && (limitKey === null || hasRoom(limitKey)),
    );
  }

  private certainlySeen(startable: KnownTask[], { startedAtMs }: Dequeue, started: KnownTask): KnownTask[] {
    const withoutKey = this.ready.filter(({ limitKey }) => limitKey === null);
    const unparked = this.ready.filter(({ mayBeMissedUntilMs }) => mayBeMissedUntilMs >= startedAtMs);
    if (withoutKey.length < minHiding.withoutKey && unparked.length < minHiding.keyed) return startable;
    return startable.filter((task) => task === started || task.mayBeMissedUntilMs < startedAtMs);
  }
}

const faultOf = (
  task: KnownTask,
  startable: readonly KnownTask[],
  seen: readonly KnownTask[],
  allowed: readonly KnownTask[],
): string | null => {
  const [urgent] = startable;
  if (urgent === undefined || !startable.includes(task)) return 'against its types or the slots of its key';
  if (urgent.priority < task.priority) return `before the more urgent ${nameOf(urgent)}`;
  const first = seen.find(({ limitKey }) => limitKey === task.limitKey) ?? task;
  if (first !== task) return `before the earlier ${nameOf(first)}`;
  return allowed.includes(task)
    ? null
    : `out of turn, in place of ${allowed.slice(0, 3).map(nameOf).join(' or ')}`;
};
