import type { Command, ItemResult } from './commands.js';
import {
  isEligible,
  isLive,
  liveThreads,
  membersOf,
  type Installation,
  type TaskState,
} from './installation.js';

/** The visible state of a live task. */
export interface LiveTask {
  id: number;
  queue: string;
  thread: string | null;
  state: 'ENQUEUED' | 'IN_PROGRESS';
  attempt: number;
  maxAttempts: number;
  scheduledAtMs: number;
  /** The lease's token while IN_PROGRESS. */
  token: number | null;
  leaseExpiresAtMs: number | null;
  /** The time from which a dequeue may claim it, which orders its queue; null unless it is eligible (R2). */
  eligibleAtMs: number | null;
  /** The members that its lease was given behind it, gone or not. */
  reservedIds: readonly number[];
  isPossiblyRun: boolean;
}

/** A thread with members. The current member is the IN_PROGRESS one, else the head. */
export interface LiveThread {
  thread: string;
  currentId: number;
  size: number;
  lastArrivalMs: number | null;
}

/** A task that is no longer live, and the task that replaces it. */
export interface EndedTask {
  id: number;
  state: Exclude<TaskState, 'ENQUEUED' | 'IN_PROGRESS'>;
  replacedBy: number | null;
}

/** The visible state of an installation. */
export interface Observation {
  pausedQueues: readonly string[];
  live: readonly LiveTask[];
  threads: readonly LiveThread[];
  ended: readonly EndedTask[];
}

function observeLive(installation: Installation): LiveTask[] {
  return installation.tasks.filter(isLive).map((task) => ({
    id: task.id,
    queue: task.queue,
    thread: task.thread,
    state: task.state === 'IN_PROGRESS' ? 'IN_PROGRESS' : 'ENQUEUED',
    attempt: task.attempt,
    maxAttempts: task.maxAttempts,
    scheduledAtMs: task.scheduledAtMs,
    token: task.lease?.token ?? null,
    leaseExpiresAtMs: task.lease?.expiresAtMs ?? null,
    eligibleAtMs: isEligible(installation, task) ? task.eligibleAtMs : null,
    reservedIds: task.lease?.reservation?.ids ?? [],
    isPossiblyRun: task.isPossiblyRun === true,
  }));
}

function observeThreads(installation: Installation): LiveThread[] {
  return liveThreads(installation).map((thread) => {
    const members = membersOf(installation, thread);
    const last = installation.lastArrivals.find((arrival) => arrival.thread === thread);
    return {
      thread,
      currentId: members[0]?.id ?? 0,
      size: members.length,
      lastArrivalMs: last?.atMs ?? null,
    };
  });
}

function observeEnded(installation: Installation): EndedTask[] {
  const ended: EndedTask[] = [];
  for (const { id, state, replacedBy } of installation.tasks)
    if (state !== 'ENQUEUED' && state !== 'IN_PROGRESS') ended.push({ id, state, replacedBy });
  return ended;
}

/** The visible state of the model, sorted by ids and names. */
export function observe(installation: Installation): Observation {
  return {
    pausedQueues: installation.queues.filter((queue) => queue.paused).map((queue) => queue.name),
    live: observeLive(installation),
    threads: observeThreads(installation),
    ended: observeEnded(installation),
  };
}

type StateRule = (seen: Observation) => string[];

function inThread(seen: Observation, thread: string): LiveTask[] {
  return seen.live.filter((task) => task.thread === thread);
}

function threadsOfTasks(seen: Observation): string[] {
  return [...new Set(seen.live.map((task) => task.thread))].filter((thread) => thread !== null);
}

function isBefore(left: LiveTask, right: LiveTask): boolean {
  if (left.scheduledAtMs !== right.scheduledAtMs) return left.scheduledAtMs < right.scheduledAtMs;
  return left.id < right.id;
}

const singleFlight: StateRule = (seen) =>
  threadsOfTasks(seen).flatMap((thread) => {
    const running = inThread(seen, thread).filter((task) => task.state === 'IN_PROGRESS');
    const ids = running.map((task) => task.id).join(', ');
    return running.length > 1
      ? [`R1: thread ${thread} has ${running.length} members in progress: ${ids}`]
      : [];
  });

const onlyTheHeadIsEligible: StateRule = (seen) =>
  seen.live.flatMap((task) => {
    if (task.eligibleAtMs === null) return [];
    if (task.state === 'IN_PROGRESS') return [`R2: task ${task.id} is eligible while in progress`];
    if (task.thread === null) return [];
    const others = inThread(seen, task.thread).filter((other) => other.id !== task.id);
    return others.flatMap((other) => {
      if (other.state === 'IN_PROGRESS') return [`R2: task ${task.id} is eligible while ${other.id} runs`];
      return isBefore(other, task)
        ? [`R2, R3: task ${task.id} is eligible though ${other.id} is earlier`]
        : [];
    });
  });

const freeTasksAreEligible: StateRule = (seen) =>
  seen.live
    .filter((task) => task.thread === null && task.state === 'ENQUEUED' && task.eligibleAtMs === null)
    .map((task) => `R2: task ${task.id} without a thread can never be dequeued`);

const noTaskIsEligibleEarly: StateRule = (seen) =>
  seen.live
    .filter((task) => task.eligibleAtMs !== null && task.eligibleAtMs < task.scheduledAtMs)
    .map((task) => `R2: task ${task.id} is eligible before its time`);

const threadsNameTheirCurrentMember: StateRule = (seen) =>
  seen.threads.flatMap(({ thread, currentId }) => {
    const members = inThread(seen, thread);
    const current = members.find((task) => task.id === currentId);
    if (current === undefined) return [`R2: the current task ${currentId} of ${thread} is not a member`];
    if (current.state === 'IN_PROGRESS') return [];
    if (members.some((task) => task.state === 'IN_PROGRESS'))
      return [`R2: the current task ${currentId} of ${thread} is not the running member`];
    return current.eligibleAtMs === null
      ? [`R2: thread ${thread} is stuck: its head ${currentId} is not eligible`]
      : [];
  });

const threadsExistWithMembers: StateRule = (seen) => [
  ...threadsOfTasks(seen)
    .filter((thread) => !seen.threads.some((known) => known.thread === thread))
    .map((thread) => `R10: thread ${thread} has members but no row`),
  ...seen.threads
    .filter((known) => inThread(seen, known.thread).length !== known.size || known.size === 0)
    .map(
      (known) =>
        `R10: thread ${known.thread} has size ${known.size}, not ${inThread(seen, known.thread).length}`,
    ),
];

const attemptsAreBounded: StateRule = (seen) =>
  seen.live.flatMap((task) => {
    const max = task.state === 'IN_PROGRESS' ? task.maxAttempts : task.maxAttempts - 1;
    const min = task.state === 'IN_PROGRESS' ? 1 : 0;
    const isBounded = task.attempt >= min && task.attempt <= max;
    return isBounded
      ? []
      : [`R11: task ${task.id} is ${task.state} at attempt ${task.attempt}/${task.maxAttempts}`];
  });

const leasesBelongToRunningTasks: StateRule = (seen) =>
  seen.live
    .filter((task) => (task.state === 'IN_PROGRESS') !== (task.token !== null))
    .map((task) => `R12: task ${task.id} is ${task.state} with ${task.token === null ? 'no' : 'a'} lease`);

const tasksAreInOnePlace: StateRule = (seen) => {
  const ids = [...seen.live, ...seen.ended].map((task) => task.id);
  return ids
    .filter((id, index) => ids.indexOf(id) !== index)
    .map((id) => `R13: task ${id} is in more than one place`);
};

const replacementsAreUnique: StateRule = (seen) => {
  const known = new Set([...seen.live, ...seen.ended].map((task) => task.id));
  const replacements = seen.ended.map((task) => task.replacedBy);
  return seen.ended.flatMap((task) => {
    const mustBeReplaced = task.state === 'RESTARTED' || task.state === 'FORWARDED';
    if (task.replacedBy === null)
      return mustBeReplaced ? [`R13: ${task.state} task ${task.id} has no replacement`] : [];
    if (!mustBeReplaced && task.state !== 'DELETED')
      return [`R13: ${task.state} task ${task.id} was replaced`];
    if (!known.has(task.replacedBy)) return [`R13: ${task.state} task ${task.id} has no replacement`];
    const times = replacements.filter((id) => id === task.replacedBy).length;
    return times > 1 ? [`R9: task ${task.replacedBy} replaces ${times} tasks`] : [];
  });
};

const reservedMembersWait: StateRule = (seen) =>
  seen.live.flatMap((task) => {
    if (task.reservedIds.length === 0) return [];
    if (task.token === null) return [`A1: task ${task.id} reserves members without a lease`];
    if (task.isPossiblyRun) return [`A6: task ${task.id} is possibly run and reserves members`];
    return seen.live
      .filter(({ id }) => task.reservedIds.includes(id))
      .flatMap(({ id, thread, state, attempt, isPossiblyRun }) => {
        if (thread !== task.thread || state !== 'ENQUEUED')
          return [`A1: reserved task ${id} is no waiting member`];
        return attempt > 0 || isPossiblyRun ? [`A2: reserved task ${id} may have run before`] : [];
      });
  });

const stateRules: readonly StateRule[] = [
  singleFlight,
  onlyTheHeadIsEligible,
  freeTasksAreEligible,
  noTaskIsEligibleEarly,
  threadsNameTheirCurrentMember,
  threadsExistWithMembers,
  attemptsAreBounded,
  leasesBelongToRunningTasks,
  tasksAreInOnePlace,
  replacementsAreUnique,
  reservedMembersWait,
];

/** The violated rules of a state, as messages. */
export function brokenInvariants(seen: Observation): string[] {
  return stateRules.flatMap((rule) => rule(seen));
}

/** A command with its results, and the states before and after it. */
export interface Step {
  before: Observation;
  command: Command;
  nowMs: number;
  results: readonly ItemResult[];
  after: Observation;
}

type StepRule = (step: Step) => string[];

function byId<Row extends { id: number }>(rows: readonly Row[], id: number): Row | undefined {
  return rows.find((row) => row.id === id);
}

const dequeuesTakeReadyTasks: StepRule = ({ before, command, nowMs, results }) => {
  if (command.kind !== 'dequeue') return [];

  return results.flatMap(({ id }) => {
    if (before.pausedQueues.includes(command.queue)) return [`R14: task ${id} was taken from a paused queue`];
    const fromMs = byId(before.live, id)?.eligibleAtMs ?? null;
    return fromMs !== null && fromMs <= nowMs ? [] : [`R2: task ${id} was dequeued and was not ready`];
  });
};

const tokensGrow: StepRule = ({ before, command, results }) => {
  if (command.kind !== 'dequeue') return [];
  const largest = Math.max(0, ...before.live.map((task) => task.token ?? 0));
  return results
    .filter((result) => result.status === 'ok' && (result.token ?? 0) <= largest)
    .map((result) => `R12: task ${result.id} got a token that is not larger than an earlier one`);
};

const runningTasksAreNotInterrupted: StepRule = ({ before, command, results, after }) => {
  const ended = results.filter((result) => result.status === 'ok').map((result) => result.id);
  return before.live
    .filter((task) => task.state === 'IN_PROGRESS' && byId(after.live, task.id)?.token !== task.token)
    .filter((task) => !ended.includes(task.id))
    .map((task) => `R3: ${command.kind} took task ${task.id} from its worker`);
};

const refusalsChangeNothing: StepRule = ({ before, command, results, after }) => {
  if (results.length === 0 || results.some((result) => result.status === 'ok')) return [];
  const isSame = JSON.stringify(before) === JSON.stringify(after);
  return isSame ? [] : [`R12: a ${command.kind} that was refused changed something`];
};

const noTaskIsLost: StepRule = ({ before, command, after }) => {
  return [...before.live, ...before.ended]
    .filter(({ id }) => (byId(after.live, id) ?? byId(after.ended, id)) === undefined)
    .map((task) => `R13: task ${task.id} vanished at ${command.kind}`);
};

const endedTasksStayEnded: StepRule = ({ before, command, after }) => {
  if (command.kind === 'revert') return [];

  return before.ended.flatMap((task) => {
    const later = byId(after.ended, task.id);
    if (later === undefined) return [`R13: ended task ${task.id} is live again after ${command.kind}`];
    const isRepeated = task.replacedBy !== null && later.replacedBy !== task.replacedBy;
    return isRepeated ? [`R9: task ${task.id} was replaced a second time`] : [];
  });
};

const restartsAreNewArrivals: StepRule = ({ command, results, nowMs, after }) => {
  if (command.kind !== 'restart') return [];

  return results.flatMap((result) => {
    if (result.status !== 'ok' || result.newId === undefined) return [];
    const restarted = byId(after.live, result.newId);
    const isNew = restarted?.attempt === 0 && restarted.scheduledAtMs >= nowMs;
    return isNew ? [] : [`R9: restarted task ${result.newId} is not a new arrival`];
  });
};

const onlyTheNextAreReserved: StepRule = ({ results, nowMs, after }) =>
  results.flatMap((result) => {
    if (result.status !== 'ok' || result.reservedIds === undefined) return [];
    const thread = byId(after.live, result.id)?.thread;
    const next = after.live
      .filter((task) => task.thread === thread && task.id !== result.id && task.scheduledAtMs <= nowMs)
      .sort((left, right) => (isBefore(left, right) ? -1 : 1));
    return result.reservedIds
      .filter((id, place) => next[place]?.id !== id)
      .map((id) => `A5: task ${id} is reserved, and is not the next due member`);
  });

/** F3: a member whose follow-ups are refused has started all the same. */
const hasStarted = (result: ItemResult): boolean =>
  result.status === 'ok' || result.code === 'queue_not_found' || result.code === 'dedup_conflict';

const neighboursKeepTheirAttempts: StepRule = ({ before, command, results, after }) =>
  before.live
    .filter(({ id, attempt }) => (byId(after.live, id)?.attempt ?? attempt) !== attempt)
    .filter(({ id }) => !results.some((result) => result.id === id && hasStarted(result)))
    .map(({ id }) => `A3: ${command.kind} of other tasks changed the attempt of task ${id}`);

const sharedLapsesAreFree: StepRule = ({ before, command, results, after }) => {
  if (command.kind !== 'lapse') return [];
  return before.live
    .filter(({ id, reservedIds }) => reservedIds.length > 0 && byId(results, id) !== undefined)
    .flatMap(({ id, attempt, scheduledAtMs, reservedIds }) => {
      const later = byId(after.live, id);
      if (later?.attempt !== attempt - 1 || later.scheduledAtMs !== scheduledAtMs)
        return [`A6: the lapse of a reservation cost task ${id} an attempt or its place`];
      return [id, ...reservedIds]
        .filter((member) => byId(after.live, member)?.isPossiblyRun === false)
        .map((member) => `A6: task ${member} is not marked as possibly run`);
    });
};

const stepRules: readonly StepRule[] = [
  dequeuesTakeReadyTasks,
  tokensGrow,
  runningTasksAreNotInterrupted,
  refusalsChangeNothing,
  noTaskIsLost,
  endedTasksStayEnded,
  restartsAreNewArrivals,
  onlyTheNextAreReserved,
  neighboursKeepTheirAttempts,
  sharedLapsesAreFree,
];

/** The rules that a step violated, as messages. */
export function brokenByStep(step: Step): string[] {
  return stepRules.flatMap((rule) => rule(step));
}
