import type { Finding } from '../history.js';

/** By `performance.now()`. */
export interface Period {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** An enqueue. Its name is in the payload, so it identifies the task even where an id was issued twice. */
export interface Enqueue extends Period {
  readonly name: string;
  readonly threadId: string;
  /** Null unless Spool confirmed the task. */
  readonly id: string | null;
  readonly joinId: string | null;
  /** The status of an error response; null for a confirmation or no response. */
  readonly errorStatus: number | null;
}

/** A run of a handler that has finished. */
export interface Run extends Period {
  readonly name: string;
  readonly threadId: string | null;
  readonly id: string;
  readonly token: string;
  readonly attempt: number;
}

/** What producers and workers saw across a failover. */
export interface FailoverRecords {
  readonly enqueues: readonly Enqueue[];
  readonly runs: readonly Run[];
  /** The times whose commits a later primary lacks. */
  readonly lostPeriods: readonly Period[];
  /** The times at which replicas may write to different servers. */
  readonly splitPeriods: readonly Period[];
}

const overlap = (left: Period, right: Period): boolean =>
  left.fromMs < right.untilMs && right.fromMs < left.untilMs;

/** One finding for all cases of a kind, because a failover that goes wrong has hundreds. */
const summarise = (rule: string, what: string, cases: readonly string[]): Finding[] =>
  cases.length === 0 ? [] : [{ rule, text: `${cases.length} ${what}, the first: ${cases[0]}` }];

const ambiguous = <Item>(
  items: readonly Item[],
  keyOf: (item: Item) => string | null,
  thingOf: (item: Item) => string,
): string[] =>
  [...Map.groupBy(items, keyOf)].flatMap(([key, group]) => {
    const things = [...new Set(group.map(thingOf))];
    return key !== null && things.length > 1 ? [`${key} names ${things.join(' and ')}`] : [];
  });

const checkNames = ({ enqueues, runs }: FailoverRecords): Finding[] => {
  const nameOf = ({ name }: Enqueue | Run): string => name;
  const leaseOf = ({ name, fromMs }: Run): string => `the run of ${name} at ${Math.round(fromMs)} ms`;
  const taskIds = ambiguous([...enqueues, ...runs], ({ id }) => id, nameOf);
  const joinIds = ambiguous(enqueues, ({ joinId }) => joinId, nameOf);
  const tokens = ambiguous(runs, ({ token }) => token, leaseOf);
  return [
    ...summarise('R13', 'task ids were issued twice', taskIds),
    ...summarise('R13', 'join ids were issued twice', joinIds),
    ...summarise('R12', 'tokens were issued twice', tokens),
  ];
};

/** Compares each run with the one that started before it in its thread. */
const compareNeighbours = (runs: readonly Run[], isWrong: (earlier: Run, later: Run) => boolean): string[] =>
  [...Map.groupBy(runs, ({ threadId }) => threadId)].flatMap(([threadId, thread]) =>
    thread.flatMap((later, index) => {
      const earlier = thread[index - 1];
      return threadId !== null && earlier !== undefined && isWrong(earlier, later)
        ? [`${later.name} with token ${later.token} after ${earlier.name} with token ${earlier.token}`]
        : [];
    }),
  );

/** A lease from the old primary may be smaller, which is what lets a fence refuse it. No later lease may. */
const checkTokens = ({ runs, splitPeriods }: FailoverRecords): Finding[] => {
  const largest = new Map<string, Run>();
  const cases: string[] = [];
  for (const run of runs) {
    if (run.threadId === null) continue;
    const earlier = largest.get(run.threadId);
    if (earlier === undefined || BigInt(run.token) > BigInt(earlier.token)) largest.set(run.threadId, run);
    else if (!splitPeriods.some((period) => overlap(period, run)))
      cases.push(`${run.name} with ${run.token} after ${earlier.name} with ${earlier.token}`);
  }
  return summarise('R12', 'tokens did not grow', cases);
};

const checkLosses = ({ enqueues, runs, lostPeriods }: FailoverRecords): Finding[] => {
  const ran = new Set(runs.map(({ name }) => name));
  const lost = enqueues.filter(
    (one) => one.id !== null && !ran.has(one.name) && !lostPeriods.some((period) => overlap(period, one)),
  );
  return summarise(
    'R13',
    'confirmed tasks never ran',
    lost.map(({ name }) => name),
  );
};

/** A lost completion makes its task run again, so this judges only the tasks after the last loss. */
const checkRuns = ({ enqueues, runs, lostPeriods }: FailoverRecords): Finding[] => {
  const safeFromMs = Math.max(-Infinity, ...lostPeriods.map(({ untilMs }) => untilMs));
  const safe = new Map(enqueues.filter(({ fromMs }) => fromMs > safeFromMs).map((one) => [one.name, one]));
  const judged = runs.filter(({ name }) => safe.has(name));
  const repeated = [...Map.groupBy(judged, ({ name }) => name)].filter(([, group]) => group.length > 1);
  // An enqueue without a response may take effect at any later time, so it has no place in the order.
  const confirmed = judged.filter(({ name }) => safe.get(name)?.id !== null);
  const sentAtMs = ({ name }: Run): number => safe.get(name)?.fromMs ?? 0;
  return [
    ...summarise(
      'R7',
      'finished tasks ran again',
      repeated.map(([name]) => name),
    ),
    ...summarise('R1', 'runs overlapped in their thread', compareNeighbours(judged, overlap)),
    ...summarise(
      'order',
      'tasks ran after a successor',
      compareNeighbours(confirmed, (earlier, later) => sentAtMs(later) < sentAtMs(earlier)),
    ),
  ];
};

/** Checks the records of a failover. Lost commits excuse lost and repeated tasks, but no id or token that repeats. */
export const checkFailover = (records: FailoverRecords): Finding[] => {
  const sorted = { ...records, runs: records.runs.toSorted((left, right) => left.fromMs - right.fromMs) };
  const failed = records.enqueues.filter(({ errorStatus }) => errorStatus !== null && errorStatus !== 503);
  return [
    ...checkNames(sorted),
    ...checkTokens(sorted),
    ...checkLosses(sorted),
    ...checkRuns(sorted),
    ...summarise(
      'status',
      'enqueues got another error than 503',
      failed.map(({ name, errorStatus }) => `${errorStatus} for ${name}`),
    ),
  ];
};
