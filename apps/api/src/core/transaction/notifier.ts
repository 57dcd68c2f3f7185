import { Injectable } from '@nestjs/common';
import { splitRank } from '@spool/thread-engine';
import { priorities } from '../../store/ready-index.js';

/** Where tasks became eligible: the first rank of each type. `undefined` stands for tasks of an unknown type. */
export type ReadyTypes = ReadonlyMap<string | null | undefined, number>;

/** Stands for tasks of every type that are in the index already, as of a queue that was resumed. */
export const everyType: ReadyTypes = new Map([[undefined, Infinity]]);

interface TypeTest {
  has(type: string | null): boolean;
}

/** The tasks that a transaction made eligible, now or at a later time, by queue and type. */
export class ReadyNotices {
  private readonly byQueue = new Map<number, Map<string | null | undefined, number>>();
  private readonly earliestMs = new Map<number, number[]>();
  private readonly drained = new Map<number, (TypeTest | undefined)[]>();

  /** Adds a task; `type` is undefined where the transaction has not read it. */
  add(queueId: number, type: string | null | undefined, rank: number): void {
    let types = this.byQueue.get(queueId);
    if (types === undefined) {
      types = new Map();
      this.byQueue.set(queueId, types);
    }
    const firstRank = types.get(type);
    if (firstRank === undefined || rank < firstRank) types.set(type, rank);
    if (rank === Infinity) return;
    const { priority, eligibleAtMs } = splitRank(rank);
    const earliestMs = this.earliestMs.get(queueId) ?? priorities.map(() => Infinity);
    earliestMs[priority] = Math.min(eligibleAtMs, earliestMs[priority] ?? Infinity);
    this.earliestMs.set(queueId, earliestMs);
  }

  /** For each priority, the earliest time of a task in a queue; Infinity for none. */
  earliestIn(queueId: number): readonly number[] | undefined {
    return this.earliestMs.get(queueId);
  }

  has(queueId: number): boolean {
    return this.byQueue.has(queueId);
  }

  /** Adds a slot that a task has freed: a task of any type may have waited for it (L6). */
  addFreedSlot(queueId: number): void {
    this.add(queueId, undefined, Infinity);
  }

  /** Notes that the transaction's claim has left no ready task of these types, or none at all. */
  addDrained(queueId: number, types: TypeTest | undefined): void {
    this.drained.set(queueId, [...(this.drained.get(queueId) ?? []), types]);
  }

  entries(): Iterable<readonly [queueId: number, ready: ReadyTypes]> {
    return this.byQueue;
  }

  /** The same without the types that the transaction has drained, for which no caller need be woken. */
  unclaimed(): (readonly [queueId: number, ready: ReadyTypes])[] {
    return [...this.byQueue].flatMap(([queueId, ready]) => {
      const drained = this.drained.get(queueId);
      if (drained === undefined) return [[queueId, ready] as const];
      const left = [...ready].filter(
        ([type]) => !drained.some((types) => types === undefined || (type !== undefined && types.has(type))),
      );
      return left.length === 0 ? [] : [[queueId, new Map(left)] as const];
    });
  }
}

type Listener<Arguments extends unknown[]> = (...given: Arguments) => void;

/** Notifies listeners on this replica right after a commit. Other replicas find the change by polling. */
@Injectable()
export class Notifier {
  private readonly readyListeners = new Set<Listener<[queueId: number, ready: ReadyTypes]>>();
  private readonly operationListeners = new Set<Listener<[]>>();
  private readonly pushListeners = new Set<Listener<[]>>();

  /** Calls `listener` with each queue in which tasks became eligible, now or at a later time. */
  onReady(listener: Listener<[queueId: number, ready: ReadyTypes]>): void {
    this.readyListeners.add(listener);
  }

  notifyReady(queueId: number, ready: ReadyTypes): void {
    for (const listener of this.readyListeners) listener(queueId, ready);
  }

  /** Calls `listener` when an operation has a next step. */
  onOperation(listener: Listener<[]>): void {
    this.operationListeners.add(listener);
  }

  notifyOperation(): void {
    for (const listener of this.operationListeners) listener();
  }

  /** Calls `listener` when a queue that pushes was changed or seen. */
  onPush(listener: Listener<[]>): void {
    this.pushListeners.add(listener);
  }

  notifyPush(): void {
    for (const listener of this.pushListeners) listener();
  }
}
