import type { TaskDetail } from '@spool/contracts';
import { type Rate, violationOfRate } from '@spool/oracle/timing.js';
import type { ClaimedTask, Entry, Finding } from '../history.js';
import { clockSlackMs } from './evidence.js';

/** A call of a handler. */
export interface HandlerRun {
  readonly id: number;
  readonly startedAtMs: number;
  hasSucceeded: boolean;
}

/** What a worker did with a lease. */
export interface WorkedLease {
  /** No other lease has it, so that it identifies the lease in the attempts of a task. */
  readonly workerId: string;
  readonly task: ClaimedTask;
  readonly receivedAtMs: number;
  readonly runs: HandlerRun[];
  /** The task, and the members that reports have named since, with a response or without. */
  readonly namedIds: number[];
  /** The latest expiry that a response gave. */
  expiresAtMs: number;
  hasHandedBack: boolean;
  /** When its last handler had ended; null if the worker crashed. */
  finishedAtMs: number | null;
}

/** A time in which a thread was certainly held, or its queue paused. */
export interface Stop {
  readonly threadId: string;
  readonly fromMs: number;
  readonly untilMs: number;
}

/** The record of workers on hot threads whose retries block (R24). */
export interface ReservationHistory {
  readonly entries: readonly Entry[];
  readonly leases: readonly WorkedLease[];
  readonly stops: readonly Stop[];
  /** When the deletion or cancellation of a task was first requested. */
  readonly removalsAtMs: ReadonlyMap<number, number>;
  /** Reports that left out a member which no report had settled. */
  readonly skips: readonly {
    readonly skippedId: number;
    readonly lastId?: number | undefined;
    readonly entry: Entry;
  }[];
  /** The tasks after the threads have been worked off. */
  readonly finalStates: ReadonlyMap<number, Pick<TaskDetail, 'state' | 'attempt'>>;
  /** The attempts of those that took several. */
  readonly attempts: ReadonlyMap<
    number,
    readonly Pick<TaskDetail['history'][number], 'workerId' | 'outcome'>[]
  >;
}

type Check = (history: ReservationHistory) => Finding[];

const lineOf = ({ id, reservation = [] }: ClaimedTask): number[] => [id, ...reservation.map((one) => one.id)];

/** The acknowledged tasks. An early one has an explicit time before all others. */
const arrivalsOf = (entries: readonly Entry[]) =>
  entries.flatMap(({ request, response, endedAtMs }) =>
    (response?.enqueued ?? []).map(({ id }, index) => {
      const { threadId, scheduledAtMs } = request.sent[index] ?? {};
      return { id, threadId, isEarly: scheduledAtMs !== undefined, atMs: endedAtMs };
    }),
  );

const earliest = (times: readonly (readonly [id: number, atMs: number])[]): Map<number, number> =>
  new Map(times.toSorted((left, right) => right[1] - left[1]));

/** The first acknowledgement of an item of a verb, by task. */
const acknowledged = (entries: readonly Entry[], verb: 'complete' | 'delete'): Map<number, number> =>
  earliest(
    entries.flatMap(({ request, response, endedAtMs }) =>
      request.items
        .filter((item, index) => item.verb === verb && response?.results[index]?.status === 'ok')
        .map(({ id }) => [id, endedAtMs] as const),
    ),
  );

/** The first request that may have ended a task. */
const endingsOf = ({ entries, removalsAtMs }: ReservationHistory): Map<number, number> =>
  earliest([
    ...removalsAtMs,
    ...entries.flatMap(({ request, startedAtMs }) =>
      request.items.filter(({ verb }) => verb === 'complete').map(({ id }) => [id, startedAtMs] as const),
    ),
  ]);

/** Each response that lets a worker start members: the task in progress, then the reserved ones. */
const listingsOf = ({ entries, leases }: ReservationHistory) => {
  const threadOfToken = new Map(leases.map(({ task }) => [task.token, task.threadId]));
  return entries.flatMap((entry) => [
    ...(entry.response?.claimed ?? []).map((task) => ({ entry, threadId: task.threadId, ids: lineOf(task) })),
    ...entry.request.items.flatMap((item, index) => {
      const { reservedIds } = entry.response?.results[index] ?? {};
      if (item.verb !== 'running' || reservedIds === undefined) return [];
      return [{ entry, threadId: threadOfToken.get(item.token), ids: [item.id, ...reservedIds] }];
    }),
  ]);
};

/** Until when a lease was certainly current. The deletion of its task in progress ends it (A5). */
const heldUntilMs = (
  { finishedAtMs, expiresAtMs, namedIds }: WorkedLease,
  { removalsAtMs }: ReservationHistory,
): number =>
  Math.min(
    finishedAtMs ?? Infinity,
    expiresAtMs - clockSlackMs,
    ...namedIds.map((id) => removalsAtMs.get(id) ?? Infinity),
  );

/** Handlers run within their lease, so this also shows that they do not overlap. */
const leasesDoNotOverlap: Check = (history) => {
  const last = new Map<string | null, WorkedLease>();
  return history.leases
    .toSorted((left, right) => left.task.token - right.task.token)
    .flatMap((lease) => {
      const { id, threadId } = lease.task;
      const earlier = last.get(threadId);
      last.set(threadId, lease);
      return earlier === undefined || lease.receivedAtMs >= heldUntilMs(earlier, history)
        ? []
        : [
            {
              rule: 'A1',
              text: `task ${id} was handed out while the lease of ${earlier.task.id} held ${threadId}`,
            },
          ];
    });
};

const membersRunInOrder: Check = (history) => {
  const runs = history.leases.flatMap((lease) => lease.runs);
  const firstRuns = earliest(runs.map(({ id, startedAtMs }) => [id, startedAtMs]));
  const passed = earliest([
    ...history.removalsAtMs,
    ...runs
      .filter(({ hasSucceeded }) => hasSucceeded)
      .map(({ id, startedAtMs }) => [id, startedAtMs] as const),
  ]);
  const members = arrivalsOf(history.entries).filter(({ isEarly }) => !isEarly);
  const lastPassed = new Map<unknown, { id: number; atMs: number }>();
  return members
    .toSorted((left, right) => left.id - right.id)
    .flatMap(({ id, threadId }) => {
      const earlier = lastPassed.get(threadId) ?? { id: 0, atMs: -Infinity };
      const atMs = passed.get(id) ?? Infinity;
      if (atMs > earlier.atMs) lastPassed.set(threadId, { id, atMs });
      return (firstRuns.get(id) ?? Infinity) < earlier.atMs
        ? [{ rule: 'order', text: `task ${id} ran before task ${earlier.id} had succeeded` }]
        : [];
    });
};

/** Without the member behind the skipped one, the rest of a report is in order (A3). */
const skipsAreRefused: Check = ({ skips, removalsAtMs }) =>
  skips
    .filter(({ skippedId, entry }) => (removalsAtMs.get(skippedId) ?? Infinity) > entry.endedAtMs)
    .filter(
      ({ lastId = 0, entry }) =>
        (removalsAtMs.get(lastId) ?? Infinity) > entry.endedAtMs ||
        entry.response?.results.at(-1)?.status === 'ok',
    )
    .filter(({ entry }) => entry.response?.results.some(({ status }) => status === 'ok') === true)
    .map(({ skippedId }) => ({ rule: 'A3', text: `a report that skips task ${skippedId} was accepted` }));

const commandsEndReservations: Check = (history) => {
  const deleted = acknowledged(history.entries, 'delete');
  const completed = acknowledged(history.entries, 'complete');
  const endings = endingsOf(history);
  const early = arrivalsOf(history.entries).filter(({ isEarly }) => isEarly);
  const earlyIds = new Set(early.map(({ id }) => id));
  const laterIds = new Set(arrivalsOf(history.entries).flatMap(({ id }) => (earlyIds.has(id) ? [] : [id])));
  return listingsOf(history).flatMap(({ entry: { startedAtMs, endedAtMs }, threadId, ids }) => {
    const findings: Finding[] = [];
    const add = (rule: string, id: number | undefined, when: string): void => {
      if (id !== undefined) findings.push({ rule, text: `task ${id} was listed for a worker ${when}` });
    };
    const isDuring = (stop: Stop): boolean =>
      stop.threadId === threadId && stop.fromMs < startedAtMs && endedAtMs < stop.untilMs;
    const endedBy = (times: ReadonlyMap<number, number>) =>
      ids.find((id) => (times.get(id) ?? Infinity) < startedAtMs);
    add('A5', endedBy(deleted), 'after its deletion');
    add('R13', endedBy(completed), 'after its completion');
    if (history.stops.some(isDuring)) add('A5', ids[1], 'during a hold or a pause');
    const passed = early.find(
      ({ id, atMs, ...task }) =>
        isDuring({ threadId: task.threadId ?? '', fromMs: atMs, untilMs: endings.get(id) ?? Infinity }) &&
        !ids.includes(id),
    );
    if (passed !== undefined)
      add(
        'A5',
        ids.slice(1).find((id) => laterIds.has(id)),
        `ahead of the earlier arrival ${passed.id}`,
      );
    return findings;
  });
};

/** The members that a lease certainly had at its end, if they were several: the last named one and those behind it. */
const sharedIdsOf = ({ task, namedIds, hasHandedBack }: WorkedLease): number[] => {
  const line = lineOf(task);
  const rest = line.slice(line.indexOf(namedIds.at(-1) ?? task.id));
  return hasHandedBack || rest.length < 2 ? [] : rest;
};

const attemptsHaveCauses: Check = ({ leases, finalStates, attempts }) => {
  const byWorker = new Map(leases.map((lease) => [lease.workerId, lease]));
  return [...attempts].flatMap(([id, all]) => {
    const findings = all.flatMap(({ workerId, outcome }): Finding[] => {
      const lease = byWorker.get(workerId);
      if (outcome === 'failed' && lease?.runs.some((run) => run.id === id && !run.hasSucceeded) !== true)
        return [{ rule: 'A3', text: `task ${id} lost an attempt in which its handler did not fail` }];
      if (outcome !== 'lapsed' || lease === undefined) return [];
      if (sharedIdsOf(lease).length > 0)
        return [{ rule: 'A6', text: `the lapse of a reservation cost task ${id} an attempt` }];
      return lease.namedIds.includes(id)
        ? []
        : [{ rule: 'A3', text: `task ${id} lost an attempt to the lapse of another` }];
    });
    const counted = finalStates.get(id)?.attempt;
    return counted === all.length
      ? findings
      : [...findings, { rule: 'A3', text: `task ${id} counts ${counted} attempts and had ${all.length}` }];
  });
};

const crashedMembersRunAlone: Check = ({ leases, removalsAtMs }) => {
  const crashes = earliest(
    leases
      .filter(
        ({ finishedAtMs, namedIds }) => finishedAtMs === null && !namedIds.some((id) => removalsAtMs.has(id)),
      )
      .flatMap((lease) => sharedIdsOf(lease).map((id) => [id, lease.task.token] as const)),
  );
  return leases.flatMap(({ task }) =>
    lineOf(task)
      .filter((id) => (crashes.get(id) ?? Infinity) < task.token)
      .filter(() => task.possiblyRun !== true || task.reservation !== undefined)
      .map((id) => ({
        rule: 'A6',
        text: `task ${id} is not alone and marked after the crash of its worker`,
      })),
  );
};

const nothingIsLost: Check = ({ entries, leases, removalsAtMs, finalStates }) => {
  const succeeded = new Set(
    leases.flatMap(({ runs }) => runs.filter((run) => run.hasSucceeded).map(({ id }) => id)),
  );
  return arrivalsOf(entries).flatMap(({ id }) => {
    const state = finalStates.get(id)?.state ?? 'gone';
    const isRemoved = removalsAtMs.has(id) && (state === 'gone' || state === 'CANCELLED');
    if (state === 'COMPLETED')
      return succeeded.has(id)
        ? []
        : [{ rule: 'R13', text: `task ${id} is completed and has never succeeded` }];
    return isRemoved ? [] : [{ rule: 'R13', text: `task ${id} is ${state} at the end` }];
  });
};

const checks: readonly Check[] = [
  leasesDoNotOverlap,
  membersRunInOrder,
  skipsAreRefused,
  commandsEndReservations,
  attemptsHaveCauses,
  crashedMembersRunAlone,
  nothingIsLost,
];

const shownPerCheck = 5;

/** Finds violations of A1 to A6, of the order of threads, and of R13. */
export const checkReservations: Check = (history) =>
  checks.flatMap((check) => check(history).slice(0, shownPerCheck));

/** A7: a lease is one slot, and a rate counts every member. */
export const checkReservedLimits = (
  history: ReservationHistory,
  {
    name,
    limits,
    keepaliveTimeoutMs,
  }: { name: string; limits: { maxInProgress?: number; rate?: Rate }; keepaliveTimeoutMs: number },
): Finding[] => {
  const leases = history.leases.filter(({ task }) => task.queue === name);
  const handedOutAtMs = leases.flatMap(({ task }) =>
    lineOf(task).map(() => task.leaseExpiresAtMs - keepaliveTimeoutMs),
  );
  const violation = limits.rate === undefined ? null : violationOfRate(limits.rate, handedOutAtMs);
  const findings = violation === null ? [] : [{ rule: 'A7', text: `${name} had ${violation}` }];
  let endsMs: number[] = [];
  for (const lease of leases.toSorted((left, right) => left.receivedAtMs - right.receivedAtMs)) {
    endsMs = [...endsMs, heldUntilMs(lease, history)].filter((endMs) => endMs > lease.receivedAtMs);
    if (endsMs.length > (limits.maxInProgress ?? Infinity))
      return [...findings, { rule: 'A7', text: `${name} had ${endsMs.length} leases` }];
  }
  return findings;
};
