/**
 * Simulates the workers of one limited queue on several replicas, with a virtual clock. The engine makes every
 * decision. The simulation supplies what the service does around it: exchanges, long polls, a poll every 50 ms, and a
 * search that takes longer the further back a task is.
 */
import { type Bucket, wholeQueue } from '../src/limit.js';
import { rankOf } from '../src/ordering.js';
import { type QueueLimits, Room } from '../src/room.js';

export interface SimulatedWorker {
  /** The one type that the worker takes, or null for every type. */
  readonly type: string | null;
  readonly replica: number;
  readonly slots: number;
  readonly taskMs: number;
  readonly fromMs?: number;
}

export interface Arrival {
  readonly type: string;
  readonly count: number;
  readonly atMs?: number;
  readonly priority?: number;
  readonly limitKey?: string | null;
}

export interface Scenario {
  readonly limits: QueueLimits;
  readonly workers: readonly SimulatedWorker[];
  readonly arrivals: readonly Arrival[];
  readonly untilMs: number;
  /** For each replica, when within 50 ms it polls. */
  readonly phasesMs: readonly number[];
  /** A replica whose release knows no turns. */
  readonly olderReplica?: number;
  readonly death?: { readonly replica: number; readonly atMs: number };
}

export interface Task {
  readonly id: string;
  readonly type: string;
  readonly limitKey: string | null;
  readonly priority: number;
  readonly rank: number;
  readonly atMs: number;
}

export interface Run extends Task {
  readonly worker: SimulatedWorker;
  readonly startMs: number;
  readonly endMs: number;
}

const tickMs = 5;
const pollEveryMs = 50;
const searchedPerMs = 80;
const scanPauseMs = 150;

const digestOf = ({ type }: SimulatedWorker): number => type?.charCodeAt(0) ?? 0;
const takes = (worker: SimulatedWorker, task: Task): boolean => (worker.type ?? task.type) === task.type;

class Simulation {
  readonly runs: Run[] = [];
  private nowMs = 0;
  private ready: Task[] = [];
  private running: Run[] = [];
  private readonly buckets = new Map<string, Bucket>();
  private stored;
  private nextId = 0;
  /** When each worker's long poll claims next, apart from the polls. */
  private readonly claimsAtMs = new Map<SimulatedWorker, number>();
  private readonly searchesSinceMs = new Map<SimulatedWorker, number>();

  constructor(private readonly scenario: Scenario) {
    for (; this.nowMs < scenario.untilMs; this.nowMs += tickMs) this.tick();
  }

  private tick(): void {
    const { arrivals, workers, phasesMs, death } = this.scenario;
    const { nowMs } = this;
    for (const arrival of arrivals) if ((arrival.atMs ?? 0) === nowMs) this.enqueue(arrival);
    const isAlive = ({ replica, fromMs = 0 }) =>
      nowMs >= fromMs && !(replica === death?.replica && nowMs >= death.atMs);
    for (const run of this.running.filter(({ endMs }) => endMs <= nowMs)) {
      this.running = this.running.filter((other) => other !== run);
      // An exchange frees its slot and claims in one transaction, so it always comes first.
      if (isAlive(run.worker) && this.claim(run.worker, 1) === 0) this.wake(run.worker.replica);
    }
    for (const worker of workers.filter(isAlive)) {
      const isClaimDue = (this.claimsAtMs.get(worker) ?? 0) <= nowMs;
      if (isClaimDue && this.freeSlotsOf(worker) > 0) this.claimInLongPoll(worker);
      if (nowMs % pollEveryMs === phasesMs[worker.replica]) this.poll(worker);
    }
  }

  /** If the claim gets nothing, the replica looks at once whether the worker needs a note. */
  private claimInLongPoll(worker: SimulatedWorker): void {
    if (this.claim(worker, this.freeSlotsOf(worker)) > 0 || worker.replica === this.scenario.olderReplica)
      return;
    const room = this.room();
    if (!room.turns.hasNote(digestOf(worker))) this.look(room, worker, true);
  }

  private enqueue({ type, count, priority = 5, limitKey = null }: Arrival): void {
    const fields = { type, limitKey, priority, rank: rankOf(priority, this.nowMs), atMs: this.nowMs };
    const tasks = Array.from({ length: count }, () => ({ id: String((this.nextId += 1)), ...fields }));
    this.ready = [...this.ready, ...tasks].sort((left, right) => left.rank - right.rank);
    this.wake(0);
  }

  private wake(replica: number): void {
    for (const worker of this.scenario.workers)
      if (worker.replica === replica) this.claimsAtMs.set(worker, 0);
  }

  private freeSlotsOf(worker: SimulatedWorker): number {
    return worker.slots - this.running.filter((run) => run.worker === worker).length;
  }

  private room(): Room {
    const inProgress = new Map([[wholeQueue, this.running.length]]);
    for (const { limitKey } of this.running)
      if (limitKey !== null) inProgress.set(limitKey, (inProgress.get(limitKey) ?? 0) + 1);
    const usage = { inProgress, buckets: this.buckets, breaker: null, nowMs: this.nowMs };
    return new Room(this.scenario.limits, { turns: this.stored, ...usage });
  }

  private firstTasks(room: Room, worker: SimulatedWorker, max: number): Task[] {
    const wanted = Math.min(max, room.ofQueue);
    const left = new Map<string | null, number>([[null, Infinity]]);
    const tasks: Task[] = [];
    for (const task of this.ready) {
      if (tasks.length === wanted) break;
      if (!takes(worker, task)) continue;
      const allowance = left.get(task.limitKey) ?? room.ofKey(task.limitKey ?? wholeQueue);
      left.set(task.limitKey, allowance - 1);
      if (allowance > 0) tasks.push(task);
    }
    return tasks;
  }

  private claim(worker: SimulatedWorker, max: number): number {
    const room = this.room();
    const tasks = this.decide(room, worker, max);
    for (const [key, bucket] of room.changedBuckets) this.buckets.set(key, bucket);
    for (const task of tasks) {
      this.ready.splice(this.ready.indexOf(task), 1);
      const run = { worker, startMs: this.nowMs, endMs: this.nowMs + worker.taskMs, ...task };
      this.runs.push(run);
      this.running.push(run);
    }
    this.claimsAtMs.set(worker, this.nowMs + (room.retryInMs ?? Infinity));
    return tasks.length;
  }

  private decide(room: Room, worker: SimulatedWorker, max: number): Task[] {
    const [{ turns }, types] = [room, digestOf(worker)];
    const knowsTurns = worker.replica !== this.scenario.olderReplica;
    let tasks = this.firstTasks(room, worker, max);
    if (knowsTurns && worker.type !== null)
      while (turns.yieldTo(types, tasks)) tasks = this.firstTasks(room, worker, max);
    turns.noteTaken(types, tasks);
    room.take(tasks, this.nowMs);
    if (tasks.length < max) turns.withdrawUnused(types);
    if (knowsTurns && turns.hasChanged) this.stored = turns.stored;
    return tasks;
  }

  private poll(worker: SimulatedWorker): void {
    const room = this.room();
    const isWaiting = this.freeSlotsOf(worker) > 0;
    if (isWaiting && this.firstTasks(room, worker, 1).length > 0) this.claimsAtMs.set(worker, 0);
    else if (worker.replica !== this.scenario.olderReplica) this.look(room, worker, isWaiting);
  }

  private look(room: Room, worker: SimulatedWorker, isWaiting: boolean): void {
    const [{ turns }, types] = [room, digestOf(worker)];
    // A scan past the front runs only for callers that lack a note, and begins after a pause.
    const needsScan = isWaiting && turns.needsNote(types);
    const sinceMs = (needsScan ? this.searchesSinceMs.get(worker) : undefined) ?? this.nowMs + scanPauseMs;
    this.searchesSinceMs.set(worker, sinceMs);
    if (!isWaiting) turns.withdraw(types);
    else if (turns.hasUsable(types)) this.claimsAtMs.set(worker, 0);
    else if (turns.hasRival(types)) {
      const seen = this.ready.slice(0, 20 + Math.max(0, this.nowMs - sinceMs) * searchedPerMs);
      const found = seen.filter((task) => takes(worker, task));
      turns.note(types, [
        ...new Map(found.map((task) => [`${task.limitKey} ${task.priority}`, task])).values(),
      ]);
    }
    if (turns.hasChanged) this.stored = turns.stored;
  }
}

/** Returns every run, in the order of their starts. */
export const simulate = (scenario: Scenario): Run[] => new Simulation(scenario).runs;
