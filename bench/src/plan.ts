import { fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { titleAt } from './checkouts.js';
import type { Contender, RunResult } from './figures.js';
import type { Job, JobResult } from './run-job.js';
import type { BenchServers } from './servers/servers.js';
import { isSpool, sides, type SideName } from './sides/catalogue.js';
import type { Endpoint } from './sides/side.js';
import type { WorkloadName } from './workloads/catalogue.js';
import { comparedProducts } from './workloads/compared-rates.js';

/** `short` is the default; `full` has every peer and takes hours. */
export type Form = 'short' | 'full';

/** The sides that a workload runs on, and its rounds and size in each form. */
export interface PlannedWorkload {
  readonly workload: WorkloadName;
  readonly sides: readonly SideName[];
  /** Further sides of the full form. */
  readonly moreSides?: readonly SideName[];
  /** Sides that get the full size in both forms: they would finish a smaller one before they are warm. */
  readonly fastSides?: readonly SideName[];
  /** Whether the workload begins with each checkout of `--against` and ends with this one. */
  readonly isUpgrade?: boolean;
  /** A form without a round leaves the workload out. A workload with ratios needs `roundsForRatio`. */
  readonly rounds: Readonly<Record<Form, number>>;
  /** A factor on the numbers of tasks and on durations. */
  readonly size: Readonly<Record<Form, number>>;
}

const spool: readonly SideName[] = ['spool-mariadb', 'spool-mysql'];
const binlog: readonly SideName[] = ['spool-mysql-binlog'];
const lookahead: readonly SideName[] = ['spool-lookahead-mariadb', 'spool-lookahead-mysql-binlog'];
const onRequest = {
  sides: ['spool-mysql'],
  rounds: { short: 0, full: 0 },
  size: { short: 1, full: 1 },
} as const;
const ofLimits = { ...onRequest, rounds: { short: 0, full: 3 } } as const;
const ofKeys = { ...ofLimits, sides: spool } as const;

/** Every workload of the benchmark. */
export const plan: readonly PlannedWorkload[] = [
  {
    workload: 'comparison',
    sides: [...comparedProducts.keys()],
    moreSides: ['spool-mariadb', ...binlog],
    rounds: { short: 3, full: 5 },
    size: { short: 1, full: 3 },
  },
  {
    workload: 'payload-sizes',
    sides: ['spool-mysql', 'pg-boss', 'graphile-worker'],
    moreSides: ['spool-mariadb', ...binlog],
    rounds: { short: 0, full: 3 },
    size: { short: 1, full: 1 },
  },
  {
    workload: 'everyday-load',
    sides: [...comparedProducts.keys()],
    moreSides: ['spool-mariadb', ...binlog],
    rounds: { short: 3, full: 5 },
    size: { short: 0.3, full: 1 },
  },
  {
    workload: 'push-in-many-queues',
    sides: [...spool, 'restate'],
    moreSides: binlog,
    rounds: { short: 3, full: 5 },
    size: { short: 0.3, full: 1 },
  },
  {
    workload: 'requests-in-many-queues',
    sides: binlog,
    moreSides: spool,
    rounds: { short: 3, full: 5 },
    size: { short: 0.2, full: 1 },
  },
  {
    workload: 'settings-in-many-queues',
    sides: binlog,
    rounds: { short: 3, full: 3 },
    size: { short: 0.2, full: 1 },
  },
  {
    workload: 'settings-on-three-replicas',
    sides: binlog,
    rounds: { short: 3, full: 3 },
    size: { short: 0.2, full: 1 },
  },
  {
    workload: 'steady-load',
    sides: binlog,
    moreSides: [...spool, 'groupmq-fsync'],
    rounds: { short: 3, full: 3 },
    size: { short: 0.2, full: 1 },
  },
  {
    workload: 'isolation',
    sides: binlog,
    moreSides: spool,
    rounds: { short: 3, full: 3 },
    size: { short: 1, full: 1 },
  },
  {
    workload: 'calls-in-threads',
    sides: [...spool, 'groupmq-fsync'],
    moreSides: binlog,
    rounds: { short: 0, full: 5 },
    size: { short: 0.2, full: 1 },
  },
  {
    workload: 'calls-without-threads',
    sides: [...spool, 'bullmq-fsync'],
    rounds: { short: 3, full: 5 },
    size: { short: 0.2, full: 1 },
  },
  {
    workload: 'plain-requests',
    sides: [...spool, 'fastify'],
    moreSides: [...binlog, 'spool-oceanbase'],
    rounds: { short: 3, full: 5 },
    size: { short: 0.2, full: 1 },
  },
  { workload: 'libraries', sides: spool, rounds: { short: 0, full: 3 }, size: { short: 1, full: 1 } },
  { workload: 'replica-at-rest', sides: spool, rounds: { short: 0, full: 3 }, size: { short: 1, full: 1 } },
  {
    workload: 'outbox-relay',
    sides: spool,
    moreSides: binlog,
    rounds: { short: 0, full: 3 },
    size: { short: 1, full: 1 },
  },
  { workload: 'large-lines', sides: spool, rounds: { short: 0, full: 3 }, size: { short: 1, full: 1 } },
  { workload: 'large-payloads', sides: spool, rounds: { short: 0, full: 3 }, size: { short: 1, full: 1 } },
  { workload: 'empty-queues', sides: spool, rounds: { short: 3, full: 3 }, size: { short: 0.1, full: 1 } },
  {
    workload: 'batches-in-threads',
    sides: [...spool, 'groupmq-fsync'],
    moreSides: [...lookahead, 'spool-oceanbase'],
    rounds: { short: 3, full: 5 },
    size: { short: 0.4, full: 1 },
  },
  {
    workload: 'batches-without-threads',
    sides: [...spool, 'bullmq-fsync', 'pg-boss'],
    rounds: { short: 3, full: 5 },
    size: { short: 0.4, full: 1 },
  },
  {
    workload: 'single-thread',
    sides: ['spool-mariadb', ...binlog, ...lookahead],
    fastSides: lookahead,
    moreSides: ['spool-mysql'],
    rounds: { short: 3, full: 5 },
    size: { short: 0.1, full: 1 },
  },
  {
    workload: 'snapshot-in-threads',
    sides: spool,
    rounds: { short: 3, full: 3 },
    size: { short: 0.05, full: 1 },
  },
  { workload: 'backlog', sides: spool, rounds: { short: 1, full: 3 }, size: { short: 0.1, full: 1 } },
  { workload: 'long-thread', sides: spool, rounds: { short: 1, full: 5 }, size: { short: 0.5, full: 1 } },
  { workload: 'lapses', sides: spool, rounds: { short: 1, full: 3 }, size: { short: 0.5, full: 1 } },
  {
    workload: 'bulk-changes',
    sides: spool,
    moreSides: binlog,
    rounds: { short: 0, full: 3 },
    size: { short: 1, full: 1 },
  },
  { workload: 'large-key-tables', sides: binlog, rounds: { short: 0, full: 3 }, size: { short: 1, full: 1 } },
  { workload: 'disk-space', sides: binlog, rounds: { short: 0, full: 1 }, size: { short: 1, full: 1 } },
  { workload: 'urgent-tasks', ...ofLimits },
  { workload: 'other-types', ...ofLimits },
  { workload: 'taking-turns', ...ofLimits },
  { workload: 'longest-waits', ...ofLimits },
  { workload: 'locked-limits', ...ofLimits },
  { workload: 'changed-limits', ...ofLimits },
  { workload: 'waiting-keys', ...ofLimits },
  { workload: 'slow-rate', ...ofLimits },
  { workload: 'paused-customer', ...ofLimits },
  { workload: 'open-key-list', ...ofLimits },
  { workload: 'obstacles', ...ofLimits },
  { workload: 'keys-on-one-replica', ...ofKeys },
  { workload: 'keys-on-three-replicas', ...ofKeys },
  { workload: 'lone-task', ...ofKeys },
  { workload: 'small-customer', ...ofKeys },
  { workload: 'customer-shares', ...ofKeys },
  { workload: 'keyless-share', ...ofKeys },
  { workload: 'due-backlog', ...ofKeys },
  { workload: 'snapshot-with-keys', ...ofKeys, size: { short: 0.05, full: 1 } },
  { workload: 'rows-read', ...onRequest },
  { workload: 'distant-database', ...onRequest },
  { workload: 'day', ...onRequest },
  { workload: 'day-completions', ...onRequest },
  { workload: 'day-scans', ...onRequest },
  { workload: 'day-upgrade', ...onRequest, isUpgrade: true },
  { workload: 'soak', sides: spool, rounds: { short: 0, full: 0 }, size: { short: 1, full: 1 } },
];

/** One run of the plan: everything of a job but its endpoint. */
export type PlannedRun = Omit<Job, 'endpoint'> & Contender & Pick<Endpoint, 'profiles' | 'keptFolder'>;

/** Undefined stands for this checkout. */
const checkoutsOf = ({ isUpgrade = false }: PlannedWorkload, against: readonly string[]) =>
  isUpgrade && against.length > 0 ? against : [undefined, ...against];

/** All runs in order: a workload's rounds one after the other, each with every side once (A B A B). */
export const runsOf = (
  planned: readonly PlannedWorkload[],
  roundsOf: (workload: PlannedWorkload) => number,
  sizeOf: (workload: PlannedWorkload, side: SideName) => number,
  against: readonly string[],
): PlannedRun[] =>
  planned.flatMap((one) =>
    Array.from({ length: roundsOf(one) }).flatMap(() =>
      one.sides.flatMap((side) =>
        checkoutsOf(one, isSpool(side) ? against : []).map((checkout) => ({
          workload: one.workload,
          side,
          checkout,
          size: sizeOf(one, side) * sides[side].taskShare,
        })),
      ),
    ),
  );

const jobProgram = fileURLToPath(new URL('run-job.js', import.meta.url));
/** Much longer than any run takes; ends a run that hangs. */
const jobTimeoutMs = 90 * 60_000;

const runJob = (job: Job, signal: AbortSignal): Promise<JobResult> =>
  new Promise((resolve) => {
    const child = fork(jobProgram, {
      signal,
      timeout: jobTimeoutMs,
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    });
    let result: JobResult | undefined;
    child.once('message', (message) => {
      result = message as JobResult;
    });
    child.once('error', (error) => resolve({ status: 'failed', reason: error.message }));
    child.once('exit', (code, endedBy) => {
      const reason = `The run ended (${code ?? endedBy}) without a result.`;
      resolve(result ?? { status: 'failed', reason });
    });
    child.send(job);
  });

const measureRun = async (
  run: PlannedRun,
  servers: BenchServers,
  signal: AbortSignal,
): Promise<RunResult> => {
  const { endpoint, release } = await servers.allocate(sides[run.side].server);
  const { workload, side, checkout, profiles, keptFolder = endpoint.keptFolder } = run;
  try {
    const result = await runJob(
      { ...run, endpoint: { ...endpoint, checkout, profiles, keptFolder } },
      signal,
    );
    return result.status === 'done'
      ? { workload, side, checkout, readings: result.run.readings, errors: result.run.violations }
      : { workload, side, checkout, readings: [], errors: [result.reason] };
  } finally {
    await release();
  }
};

const resultText = ({ workload, side, checkout, readings, errors }: RunResult): string => {
  const figures = readings.map(
    ({ metric, unit, value, size }) => `  ${metric}: ${Number(value.toPrecision(4))} ${unit} (${size})`,
  );
  return [
    `${workload} ${titleAt(side, checkout)}`,
    ...figures,
    ...errors.map((error) => `  WRONG: ${error}`),
  ].join('\n');
};

/** Measures the runs one after the other, each in a fresh process and on an empty server; the signal ends early. */
export const measureRuns = async (
  runs: readonly PlannedRun[],
  servers: BenchServers,
  signal: AbortSignal,
): Promise<RunResult[]> => {
  const results: RunResult[] = [];
  for (const run of runs) {
    if (signal.aborted) break;
    const result = await measureRun(run, servers, signal);
    console.log(resultText(result));
    results.push(result);
  }
  return results;
};
