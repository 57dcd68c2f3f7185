/** Runs parts of `npm test` and counts their results. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { runVisibly } from '../system/processes.ts';
import { readTestSeed } from './seed.ts';
import type { PrivateDatabase } from '../private-database/database-handle.ts';

/** A database server of the run. */
export interface TestServer {
  kind: PrivateDatabase['kind'];
  /** Such as `MariaDB 10.11.19`. */
  name: string;
  /** The variables that its tests read. */
  environment: Record<string, string>;
}

/** The counts of one test file. */
export interface FileResult {
  /** The Jest project, such as `integration mysql`. */
  project: string;
  file: string;
  passed: number;
  failed: number;
  skipped: number;
  seconds: number;
  /** The messages of its failed tests. */
  failure?: string;
}

/** The counts of a part. */
export interface PartResult {
  part: string;
  passed: number;
  failed: number;
  skipped: number;
  /** Wall time of a check, the sum of the files of a Jest project. */
  seconds: number;
}

export interface Context {
  /** The repository. */
  root: string;
  /** A folder for the files of the run, removed at its end. */
  directory: string;
  servers: TestServer[];
  signal: AbortSignal;
}

/** Ends a part that hangs. The longest part, on OceanBase, can take two hours on two slow cores. */
const partTimeoutMs = 10_800_000;
const proverMinutes = 1.25;
/** Each file has its replicas, its database or its browser beside it. Three on two cores miss the deadlines that they test. */
const workers = availableParallelism() > 2 ? 3 : 2;
/** Jest's workers leak memory from file to file. */
const workerMemory = '1600MB';
/** Tests make much garbage, and no core is free to collect it in the background. */
const heapOptions = [
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  '--initial-old-space-size=800',
  '--single-threaded-gc',
  '--no-flush-bytecode',
];
const slowestCount = 10;
const failureLineCount = 8;

/** Settings of an installation that the shell of the run may have. */
const installationSetting = /^(SPOOL_.*|OTEL_.*|DATABASE_URL|PORT|HOST|NODE_ENV)$/;
const testSetting = /^SPOOL_(TEST_.*|PROVE_.*|MYSQLD|RECORD_STATEMENTS|SCREENSHOTS)$/;
/** Python's httpx cannot make a client if the list has `[::1]`. */
const loopbackHosts = 'localhost,127.0.0.1,::1';

/**
 * The environment of the tests. A proxy stays in it for the downloads of package managers, but gets no call to the
 * servers of a test. Node's own use of a proxy is off, because it also changes how the client sends its calls.
 */
export function environmentWithoutSettings(environment: NodeJS.ProcessEnv = process.env): NodeJS.ProcessEnv {
  const { NODE_USE_ENV_PROXY: _, NODE_OPTIONS: nodeOptions, ...others } = environment;
  const kept = Object.entries(others).filter(
    ([name]) => !installationSetting.test(name) || testSetting.test(name),
  );
  const exempt = environment['no_proxy'] || environment['NO_PROXY'];
  // An asterisk means every host only if it stands alone.
  const noProxy = exempt === '*' ? exempt : [exempt, loopbackHosts].filter(Boolean).join();
  return {
    ...Object.fromEntries(kept),
    ...(nodeOptions !== undefined && { NODE_OPTIONS: nodeOptions.replaceAll('--use-env-proxy', '') }),
    no_proxy: noProxy,
    NO_PROXY: noProxy,
  };
}

const withTimeout = (signal: AbortSignal) => AbortSignal.any([signal, AbortSignal.timeout(partTimeoutMs)]);

/**
 * Runs a command that passes or fails as a whole.
 *
 * @param command the path of a program and its options
 * @param context `variables`: added to its environment
 */
async function runCommand(
  part: string,
  [program = '', ...options]: string[],
  { root, signal, variables }: Context & { variables?: Record<string, string> },
): Promise<PartResult> {
  const startedAt = performance.now();
  const environment = { ...environmentWithoutSettings(), ...variables };
  const code = await runVisibly(program, options, { cwd: root, environment, signal: withTimeout(signal) });
  const seconds = (performance.now() - startedAt) / 1000;
  return { part, passed: code === 0 ? 1 : 0, failed: code === 0 ? 0 : 1, skipped: 0, seconds };
}

/** Runs a program of the repository's packages that passes or fails as a whole. */
export function runCheck(
  part: string,
  [program, ...options]: [program: string, ...options: string[]],
  context: Context & { variables?: Record<string, string> },
) {
  console.log(`\n── ${part}`);
  return runCommand(part, [path.join(context.root, 'node_modules', '.bin', program), ...options], context);
}

/** Runs the short form of `npm run prove`. */
export function runProver(
  context: Context & { variables: Record<string, string> },
  options: string[] = ['--minutes', String(proverMinutes)],
) {
  console.log('\n── prove');
  const program = path.join(context.root, 'tools', 'prove.ts');
  return runCommand(
    'prove',
    [process.execPath, program, '--seed', String(readTestSeed()), ...options],
    context,
  );
}

/**
 * Runs projects of the Jest configuration together: their files share the workers.
 *
 * @param patterns of test files; empty: all
 * @param context `paces`: by default, all
 */
export async function runJest(
  projects: string[],
  patterns: string[],
  {
    root,
    directory,
    servers,
    signal,
    isSequential,
    paces,
  }: Context & { isSequential?: boolean; paces?: readonly string[] | undefined },
): Promise<{ parts: PartResult[]; files: FileResult[] }> {
  console.log(`\n── ${projects.join(', ')}`);
  const report = path.join(directory, 'report.json');
  rmSync(report, { force: true });
  const command = [
    ...heapOptions,
    path.join(root, 'node_modules', 'jest', 'bin', 'jest.js'),
    '--selectProjects',
    ...projects,
    '--reporters=default',
    ...(patterns.length === 0 ? ['--verbose=false'] : []),
    `--reporters=${path.join(root, 'tools', 'testing', 'jest', 'reporter.ts')}`,
    `--maxWorkers=${isSequential === true ? 1 : workers}`,
    `--workerIdleMemoryLimit=${workerMemory}`,
    // Jest puts the path of a cache below the repository into a regular expression, which a folder named `c++` breaks.
    ...(/[()*+?[]/.test(root)
      ? []
      : [`--cacheDirectory=${path.join(root, 'node_modules', '.cache', 'jest')}`]),
    ...(patterns.length === 0 ? [] : ['--testPathPatterns', ...patterns]),
  ];
  const environment = {
    ...environmentWithoutSettings(),
    TMPDIR: directory,
    SPOOL_TEST_PACE: paces?.join(),
    SPOOL_TEST_REPORT: report,
    SPOOL_TEST_SERVERS: JSON.stringify(servers),
  };
  const code = await runVisibly(process.execPath, command, {
    cwd: root,
    environment,
    signal: withTimeout(signal),
  });
  const files = existsSync(report) ? (JSON.parse(readFileSync(report, 'utf8')) as FileResult[]) : [];
  // Not every project has slow files.
  const isWhole = patterns.length === 0 && paces?.includes('quick') !== false;
  return { parts: countFiles(files, { projects, exitCode: code, isWhole }), files };
}

/** @returns the servers that `npm test` or a global setup has started */
export const readTestServers = (): TestServer[] =>
  JSON.parse(process.env['SPOOL_TEST_SERVERS'] ?? '[]') as TestServer[];

/**
 * Counts the files of a Jest run by project. A project without any passed test counts as one failure, unless only some
 * files were selected. A run that failed without a failed test (a crash, a timeout) or ran nothing counts as one
 * failure.
 */
export function countFiles(
  files: FileResult[],
  { projects, exitCode, isWhole }: { projects: string[]; exitCode: number; isWhole: boolean },
): PartResult[] {
  const parts = projects.map((part) => {
    const own = files.filter(({ project }) => project === part);
    const sum = (key: 'passed' | 'failed' | 'skipped' | 'seconds') =>
      own.reduce((total, file) => total + file[key], 0);
    const isMissing = isWhole && sum('passed') + sum('failed') === 0;
    const failed = isMissing ? 1 : sum('failed');
    return { part, passed: sum('passed'), failed, skipped: sum('skipped'), seconds: sum('seconds') };
  });
  const { passed, failed } = sumParts(parts);
  const isUnexplained = failed === 0 && (exitCode !== 0 || passed === 0);
  return isUnexplained ? [...parts, { part: 'Jest', passed: 0, failed: 1, skipped: 0, seconds: 0 }] : parts;
}

export function sumParts(parts: PartResult[]): { passed: number; failed: number } {
  return parts.reduce(
    (sum, { passed, failed }) => ({ passed: sum.passed + passed, failed: sum.failed + failed }),
    { passed: 0, failed: 0 },
  );
}

/**
 * @param rows the first one is the header
 * @param textColumns the number of columns that are aligned to the left
 */
function formatColumns(rows: string[][], textColumns: number) {
  const widths = rows[0]?.map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0))) ?? [];
  const align = (cell: string, column: number) =>
    column < textColumns ? cell.padEnd(widths[column] ?? 0) : cell.padStart(widths[column] ?? 0);
  return rows.map((row) => row.map(align).join('  ').trimEnd()).join('\n');
}

/** @returns one line for each part, in columns */
export function formatParts(parts: PartResult[]): string {
  const rows = parts.map(({ part, passed, failed, skipped, seconds }) => [
    part,
    ...[passed, failed, skipped].map(String),
    seconds.toFixed(1),
  ]);
  return formatColumns([['part', 'passed', 'failed', 'skipped', 'seconds'], ...rows], 1);
}

/** @returns the slowest ten files, in columns */
export function formatSlowest(files: FileResult[]): string {
  const rows = files
    .toSorted((left, right) => right.seconds - left.seconds)
    .slice(0, slowestCount)
    .map(({ file, project, seconds }) => [file, project, seconds.toFixed(1)]);
  return formatColumns([['slowest files', 'project', 'seconds'], ...rows], 2);
}

/** @returns the first lines of each failure, for a reader who has only the end of the output */
export function formatFailures(files: FileResult[]): string {
  const shorten = (failure: string) =>
    failure
      .split('●')
      .slice(1)
      .map(
        (test) =>
          `●${test
            .split('\n')
            .filter((line) => line.trim() !== '')
            .slice(0, failureLineCount)
            .join('\n')}\n`,
      )
      .join('');
  return files
    .map(({ file, project, failure }) =>
      failure === undefined ? '' : `\nFAIL ${project} ${file}\n${shorten(failure)}`,
    )
    .join('');
}
