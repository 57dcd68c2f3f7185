import type { Command, ItemResult, LeaseProof, ReportItem } from '@spool/oracle/commands.js';
import {
  copyInstallation,
  isLive,
  newInstallation,
  type Installation,
  type QueueSettings,
  type Task,
} from '@spool/oracle/installation.js';
import {
  brokenByStep,
  brokenInvariants,
  observe,
  type LiveTask,
  type Observation,
} from '@spool/oracle/invariants.js';
import { perform } from '@spool/oracle/model.js';
import { MemoryStore } from './memory-store.js';
import type { Engine } from './memory-transaction.js';

/** Ids grow from one digit to two early, so that a comparison of ids as text shows. */
const firstId = 8;

/** The state of model and store after the same history. */
export interface World {
  readonly installation: Installation;
  readonly store: MemoryStore;
  readonly observed: Observation;
  readonly nowMs: number;
  /** Every lease so far, oldest first. */
  readonly leases: readonly LeaseProof[];
}

/** The world after a step, and the differences between model and engine. */
type StepResult = { world: World; differences: readonly string[] };

/** Creates a world without tasks. */
export function emptyWorld(queues: readonly QueueSettings[], nowMs: number, engine?: Engine): World {
  const installation = newInstallation(queues, firstId);
  const store = MemoryStore.withQueues(queues, firstId, engine);
  return { installation, store, observed: observe(installation), nowMs, leases: [] };
}

/** Copies a world, so that steps of the copy do not affect the original. */
function copyWorld(world: World): World {
  return { ...world, installation: copyInstallation(world.installation), store: world.store.copy() };
}

function performOnStore(world: World, command: Command, nowMs: number): ItemResult[] | Error {
  try {
    return world.store.perform(command, nowMs);
  } catch (error) {
    return error instanceof Error ? error : new Error(String(error));
  }
}

/** R20 leaves the order of the keys in a round open, so the model has to know what the engine chose. */
function withChoices(command: Command, actual: ItemResult[] | Error): Command {
  if (command.kind !== 'dequeue' || actual instanceof Error) return command;
  return { chosenIds: actual.map(({ id }) => id), ...command };
}

function isSameRow<Row extends object>(expected: Row, actual: Row | undefined): boolean {
  if (actual === undefined) return false;
  for (const column in expected) {
    const [one, other] = [expected[column], actual[column]];
    if (one !== other && !(Array.isArray(one) && Array.isArray(other) && one.join() === other.join()))
      return false;
  }
  return true;
}

function isSameTable<Row extends object>(expected: readonly Row[], actual: readonly Row[]): boolean {
  return expected.length === actual.length && expected.every((row, index) => isSameRow(row, actual[index]));
}

function describeDifference(name: string, expected: unknown, actual: unknown): string {
  return `${name}: the model has ${JSON.stringify(expected)}, the engine ${JSON.stringify(actual)}`;
}

function compareTable<Row extends object>(
  name: string,
  expected: readonly Row[],
  actual: readonly Row[],
): string[] {
  return isSameTable(expected, actual) ? [] : [describeDifference(name, expected, actual)];
}

function compareViews(expected: Observation, actual: Observation): string[] {
  const isSameList = expected.pausedQueues.join() === actual.pausedQueues.join();
  return [
    ...(isSameList ? [] : [describeDifference('paused', expected.pausedQueues, actual.pausedQueues)]),
    ...compareTable('live', expected.live, actual.live),
    ...compareTable('threads', expected.threads, actual.threads),
    ...compareTable('ended', expected.ended, actual.ended),
  ];
}

/** Performs a command on model and store, in place, and compares results and visible states. */
export function step(world: World, command: Command, nowMs: number): StepResult {
  const before = world.observed;
  const actual = performOnStore(world, command, nowMs);
  const results = perform(world.installation, withChoices(command, actual), nowMs);
  const after = observe(world.installation);
  const leases = [...world.leases];
  for (const result of results)
    if (result.status === 'ok' && result.token !== undefined)
      for (const id of [result.id, ...(result.reservedIds ?? [])]) leases.push({ id, token: result.token });
  const next: World = {
    installation: world.installation,
    store: world.store,
    observed: after,
    nowMs,
    leases,
  };

  if (actual instanceof Error) return { world: next, differences: [`the engine threw: ${actual.message}`] };
  const differences = [
    // Only results have optional columns, so only they are compared in both directions.
    ...(isSameTable(actual, results)
      ? compareTable('results', results, actual)
      : [describeDifference('results', results, actual)]),
    ...compareViews(after, world.store.observe()),
    ...brokenByStep({ before, command, nowMs, results, after }),
  ];
  return { world: next, differences };
}

/** A time before the start of a search. */
export const earliestMs = 0;
/** The time at which a search starts. */
export const startMs = 1_000;

/** The bounds of a search. The tasks of a thread are its live and its dead ones. */
export interface SearchSpace {
  readonly threadIds: readonly string[];
  readonly tasksPerThread: number;
  readonly workers: number;
  /** What the workers ask for. With it they also send reports (A3). */
  readonly lookahead?: number;
}

/** A queue whose delays and timeouts are 1 ms or 2 ms, so that a search reaches their ends. */
export const searchedQueue: QueueSettings = {
  name: 'q',
  maxAttempts: 2,
  backoff: { type: 'fixed', initialMs: 1, factor: 1, maxMs: 1 },
  keepaliveTimeoutMs: 2,
};

/** The bounds of a search from {@link hotWorld}. */
export const hotThread: SearchSpace = { threadIds: ['A'], tasksPerThread: 4, workers: 2, lookahead: 2 };

/** A thread of three due members, in a queue with lookahead whose leases lapse after one tick. */
export function hotWorld(engine?: Engine): World {
  const start = emptyWorld([{ ...searchedQueue, lookahead: 3, keepaliveTimeoutMs: 1 }], startMs, engine);
  const tasks = Array.from({ length: 3 }, () => ({ queue: 'q', threadId: 'A' }));
  return step(start, { kind: 'enqueue', tasks }, startMs).world;
}

/** A command, or a tick of 1 ms. */
type Move = Command | { kind: 'tick' };

function arrivals(world: World, { threadIds, tasksPerThread }: SearchSpace): Command[] {
  return threadIds.flatMap((threadId): Command[] => {
    const live = world.observed.live.filter((task) => task.thread === `/${threadId}`).length;
    const dead = world.installation.tasks.filter(
      (task) => task.state === 'DEAD' && task.thread === `/${threadId}`,
    );
    const room = tasksPerThread - live - dead.length;
    if (room < 1) return [];
    const now = { queue: 'q', threadId };
    const early = { scheduledAtMs: earliestMs, ...now };
    const late = { scheduledAtMs: world.nowMs + 1, ...now };
    const single: Command[] = [now, early, late].map((task) => ({ kind: 'enqueue', tasks: [task] }));
    return room < 2 ? single : [...single, { kind: 'enqueue', tasks: [now, early] }];
  });
}

function dequeues(held: number, { workers, lookahead = 0 }: SearchSpace): Command[] {
  const one: Command = { kind: 'dequeue', queue: 'q', max: 1, workerId: 'worker', lookahead };
  if (held === 0 && workers > 1) return [one, { ...one, max: workers }];
  return held < workers ? [one] : [];
}

/** Each run of completed members in the line of a lease, in order or not, with each end that a report can have. */
function reports({ id: taskId, token, reservedIds }: LiveTask): Command[] {
  if (token === null) return [];
  const line = [taskId, ...reservedIds].map((id) => ({ id, token }));
  return line.flatMap((last, place) => {
    const completed = line.slice(0, place).map((proof): ReportItem => ({ ...proof, verb: 'complete' }));
    const ends: ReportItem[] = [
      { ...last, verb: 'complete' },
      { ...last, verb: 'fail' },
      { ...last, verb: 'fail', retryable: false },
      { ...last, verb: 'running' },
      { ...last, verb: 'running', handBack: true },
    ];
    const inOrder = ends.map((end) => [...completed, end]);
    const afterFailure: ReportItem[] = [
      { id: taskId, token, verb: 'fail' },
      { ...last, verb: 'running' },
    ];
    const skipping = place === 0 ? [] : inOrder.map((items) => items.toSpliced(place - 1, 1));
    return [...inOrder, ...skipping, afterFailure].map((items): Command => ({ kind: 'report', items }));
  });
}

function workerMoves(world: World, space: SearchSpace): Command[] {
  const held = world.observed.live.flatMap(({ id, token }) => (token === null ? [] : [{ id, token }]));
  const each = held.flatMap((proof): Command[] => [
    { kind: 'complete', items: [proof] },
    { kind: 'fail', items: [proof] },
    { kind: 'fail', items: [{ retryAfterMs: 0, ...proof }] },
    { kind: 'fail', items: [{ retryable: false, ...proof }] },
    { kind: 'release', items: [proof] },
    { kind: 'release', items: [{ delayMs: 1, ...proof }] },
    { kind: 'keepalive', items: [proof] },
  ]);
  const all: Command[] =
    held.length < 2
      ? []
      : [
          { kind: 'complete', items: held },
          { kind: 'fail', items: held },
        ];
  const reported = space.lookahead === undefined ? [] : world.observed.live.flatMap(reports);
  return [...dequeues(held.length, space), ...each, ...all, ...reported];
}

function lapses(world: World): Command[] {
  const isDue = (task: LiveTask) => task.leaseExpiresAtMs !== null && task.leaseExpiresAtMs <= world.nowMs;
  return world.observed.live.some(isDue) ? [{ kind: 'lapse' }] : [];
}

/** Repeated completions with the latest stale token of each task. */
function staleTokens(world: World): Command[] {
  const current = new Set(world.observed.live.map((task) => task.token));
  const stale = new Map(
    world.leases.filter(({ token }) => !current.has(token)).map((proof) => [proof.id, proof]),
  );
  return [...stale.values()].map((proof) => ({ kind: 'complete', items: [proof, proof] }));
}

function operatorMoves(world: World, threadIds: readonly string[]): Command[] {
  const { live, ended } = world.observed;
  const dead = ended.filter((task) => task.state === 'DEAD').map((task) => task.id);
  const restarted = ended.filter((task) => task.state === 'RESTARTED').map((task) => task.id);
  const ids = [...live.map((task) => task.id), ...dead];
  const times = [earliestMs, world.nowMs, world.nowMs + 1];
  const pairs = threadIds
    .map((threadId) => live.filter((task) => task.thread === `/${threadId}`).map((task) => task.id))
    .flatMap((members) => (members.length < 2 ? [] : [members.slice(0, 2), members.slice(-2).reverse()]));
  const isPaused = world.observed.pausedQueues.length > 0;
  return [
    ...ids.map((id): Command => ({ kind: 'delete', ids: [id] })),
    ...pairs.map((pair): Command => ({ kind: 'delete', ids: pair })),
    ...live
      .filter((task) => task.state === 'ENQUEUED')
      .flatMap(({ id }) =>
        times.map((scheduledAtMs): Command => ({ kind: 'reschedule', id, scheduledAtMs })),
      ),
    ...dead.map((id): Command => ({ kind: 'restart', ids: [id] })),
    ...(dead.length > 0
      ? [{ kind: 'restart', ids: [...dead, ...dead], scheduledAtMs: world.nowMs + 1 } as const]
      : []),
    ...restarted.slice(0, 1).map((id): Command => ({ kind: 'restart', ids: [id] })),
    isPaused ? { kind: 'resume', queue: 'q' } : { kind: 'pause', queue: 'q' },
  ];
}

/** All moves from a world. */
function movesFrom(world: World, space: SearchSpace): Move[] {
  return [
    ...arrivals(world, space),
    ...workerMoves(world, space),
    ...lapses(world),
    ...staleTokens(world),
    ...operatorMoves(world, space.threadIds),
    { kind: 'tick' },
  ];
}

/**
 * Names times by what future moves can distinguish: past times by their rank, future times by their distance. The
 * only past time in a move is `earliestMs`.
 */
function timeNames({ nowMs }: World, live: readonly Task[]): (timeMs: number) => string {
  const times = new Set([earliestMs]);
  for (const task of live) times.add(task.scheduledAtMs).add(task.eligibleAtMs);
  const ranked = [...times].sort((left, right) => left - right);
  return (timeMs) => (timeMs >= nowMs ? `+${timeMs - nowMs}` : `p${ranked.indexOf(timeMs)}`);
}

/** The end of a reservation is left out, because no search lasts a second. */
function leaseName({ nowMs }: World, { lease }: Task, live: readonly Task[]): string {
  if (lease === null) return '';
  const places = (lease.reservation?.ids ?? []).map((id) => live.findIndex((task) => task.id === id));
  return `L${Math.max(0, lease.expiresAtMs - nowMs)}(${places.join()})`;
}

/**
 * Maps worlds with the same future to one text. Ids and tokens are reduced to their order, and the two threads are
 * interchangeable.
 */
function canonicalForm(world: World): string {
  const live = world.installation.tasks.filter(isLive);
  const dead = world.installation.tasks.filter((task) => task.state === 'DEAD');
  const nameOf = timeNames(world, live);
  // The thread of the oldest live task is `x`. Without a live task it is the thread with more dead tasks.
  const deadInA = dead.filter((task) => task.thread === '/A').length;
  const first = live[0]?.thread ?? (deadInA * 2 >= dead.length ? '/A' : '/B');
  let form = `${world.observed.pausedQueues.length}|${first === '/A' ? deadInA : dead.length - deadInA}/${dead.length}`;
  for (const task of live) {
    const times = `${nameOf(task.scheduledAtMs)},${nameOf(task.eligibleAtMs)}`;
    form += `${task.thread === first ? 'x' : 'y'}${times},${task.attempt}${task.isPossiblyRun ? '?' : ''}${leaseName(world, task, live)}`;
  }
  return form;
}

/** A shortest sequence of moves to a difference between model and engine. */
interface Counterexample {
  readonly moves: readonly Move[];
  readonly differences: readonly string[];
}

/** The size of a search, and the first difference. */
export interface SearchReport {
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
  readonly counterexample: Counterexample | null;
}

interface Node {
  readonly world: World;
  readonly parent: Node | null;
  readonly move: Move | null;
}

function applyMove(world: World, move: Move): StepResult {
  if (move.kind === 'tick') return { world: { ...world, nowMs: world.nowMs + 1 }, differences: [] };
  return step(copyWorld(world), move, world.nowMs);
}

function movesTo(node: Node): Move[] {
  if (node.parent === null || node.move === null) return [];
  return [...movesTo(node.parent), node.move];
}

/**
 * Visits every state that can be reached in `depth` moves, breadth first and once each, and stops at the first
 * difference. It ends early when it has visited every state that can be reached at all.
 */
export function search(start: World, space: SearchSpace, depth: number): SearchReport {
  const visited = new Set([canonicalForm(start)]);
  let level: Node[] = [{ world: start, parent: null, move: null }];
  let transitions = 0;
  let reachedDepth = 0;
  while (level.length > 0 && reachedDepth < depth) {
    reachedDepth += 1;
    const next: Node[] = [];
    for (const node of level) {
      for (const move of movesFrom(node.world, space)) {
        const { world, differences } = applyMove(node.world, move);
        const form = canonicalForm(world);
        const isNew = !visited.has(form);
        const wrong = isNew ? [...differences, ...brokenInvariants(world.observed)] : differences;
        const reached = { world, parent: node, move };
        transitions += 1;
        if (wrong.length > 0) {
          const counterexample = { moves: movesTo(reached), differences: wrong };
          return { states: visited.size, transitions, depth: reachedDepth, counterexample };
        }
        if (isNew) next.push(reached);
        visited.add(form);
      }
    }
    level = next;
  }
  return { states: visited.size, transitions, depth: reachedDepth, counterexample: null };
}

/** A counterexample as text, one move a line; `none` for null. */
export function showCounterexample(found: Counterexample | null): string {
  if (found === null) return 'none';
  return [...found.moves.map((move) => JSON.stringify(move)), ...found.differences].join('\n');
}
