/**
 * Runs parts of `npm test` and counts their results.
 *
 * @typedef {object} TestServer a database server of the run
 * @property {import('../private-database/disposable-database.ts').PrivateDatabase['kind']} kind
 * @property {string} name such as `MariaDB 10.11.19`
 * @property {Record<string, string>} environment the variables that its tests read
 *
 * @typedef {object} FileResult the counts of one test file
 * @property {string} project the Jest project, such as `integration mysql`
 * @property {string} file
 * @property {number} passed
 * @property {number} failed
 * @property {number} skipped
 * @property {number} seconds
 * @property {string} [failure] the messages of its failed tests
 *
 * @typedef {object} PartResult the counts of a part
 * @property {string} part
 * @property {number} passed
 * @property {number} failed
 * @property {number} skipped
 * @property {number} seconds wall time of a check, the sum of the files of a Jest project
 *
 * @typedef {object} Context
 * @property {string} root the repository
 * @property {string} directory a folder for the files of the run, removed at its end
 * @property {TestServer[]} servers
 * @property {AbortSignal} signal
 */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { runVisibly } from '../system/processes.ts';
import { readTestSeed } from './seed.ts';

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
 *
 * @param {NodeJS.ProcessEnv} [environment]
 * @returns {NodeJS.ProcessEnv}
 */
export function environmentWithoutSettings(environment = process.env) {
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

/** @param {AbortSignal} signal */
const withTimeout = (signal) => AbortSignal.any([signal, AbortSignal.timeout(partTimeoutMs)]);

/**
 * Runs a command that passes or fails as a whole.
 *
 * @param {string} part
 * @param {string[]} command the path of a program and its options
 * @param {Context & { variables?: Record<string, string> }} context `variables`: added to its environment
 * @returns {Promise<PartResult>}
 */
async function runCommand(part, [program = '', ...options], { root, signal, variables }) {
  const startedAt = performance.now();
  const environment = { ...environmentWithoutSettings(), ...variables };
  const code = await runVisibly(program, options, { cwd: root, environment, signal: withTimeout(signal) });
  const seconds = (performance.now() - startedAt) / 1000;
  return { part, passed: code === 0 ? 1 : 0, failed: code === 0 ? 0 : 1, skipped: 0, seconds };
}

/**
 * Runs a program of the repository's packages that passes or fails as a whole.
 *
 * @param {string} part
 * @param {[program: string, ...options: string[]]} command
 * @param {Context & { variables?: Record<string, string> }} context
 */
export function runCheck(part, [program, ...options], context) {
  console.log(`\n── ${part}`);
  return runCommand(part, [path.join(context.root, 'node_modules', '.bin', program), ...options], context);
}

/**
 * Runs the short form of `npm run prove`.
 *
 * @param {Context & { variables: Record<string, string> }} context
 * @param {string[]} [options]
 */
export function runProver(context, options = ['--minutes', String(proverMinutes)]) {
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
 * @param {string[]} projects
 * @param {string[]} patterns of test files; empty: all
 * @param {Context & { isSequential?: boolean, paces?: readonly string[] | undefined }} context `paces`: by default, all
 * @returns {Promise<{ parts: PartResult[], files: FileResult[] }>}
 */
export async function runJest(projects, patterns, { root, directory, servers, signal, isSequential, paces }) {
  console.log(`\n── ${projects.join(', ')}`);
  const report = path.join(directory, 'report.json');
  rmSync(report, { force: true });
  const command = [
    ...heapOptions,
    '--disable-warning=ExperimentalWarning',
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
  const files = existsSync(report)
    ? /** @type {FileResult[]} */ (JSON.parse(readFileSync(report, 'utf8')))
    : [];
  // Not every project has slow files.
  const isWhole = patterns.length === 0 && paces?.includes('quick') !== false;
  return { parts: countFiles(files, { projects, exitCode: code, isWhole }), files };
}

/** @returns {TestServer[]} the servers that `npm test` or a global setup has started */
export const readTestServers = () =>
  /** @type {TestServer[]} */ (JSON.parse(process.env['SPOOL_TEST_SERVERS'] ?? '[]'));

/**
 * Counts the files of a Jest run by project. A project without any passed test counts as one failure, unless only some
 * files were selected. A run that failed without a failed test (a crash, a timeout) or ran nothing counts as one
 * failure.
 *
 * @param {FileResult[]} files
 * @param {{ projects: string[], exitCode: number, isWhole: boolean }} run
 * @returns {PartResult[]}
 */
export function countFiles(files, { projects, exitCode, isWhole }) {
  const parts = projects.map((part) => {
    const own = files.filter(({ project }) => project === part);
    const sum = (/** @type {'passed' | 'failed' | 'skipped' | 'seconds'} */ key) =>
      own.reduce((total, file) => total + file[key], 0);
    const isMissing = isWhole && sum('passed') + sum('failed') === 0;
    const failed = isMissing ? 1 : sum('failed');
    return { part, passed: sum('passed'), failed, skipped: sum('skipped'), seconds: sum('seconds') };
  });
  const { passed, failed } = sumParts(parts);
  const isUnexplained = failed === 0 && (exitCode !== 0 || passed === 0);
  return isUnexplained ? [...parts, { part: 'Jest', passed: 0, failed: 1, skipped: 0, seconds: 0 }] : parts;
}

/**
 * @param {PartResult[]} parts
 * @returns {{ passed: number, failed: number }}
 */
export function sumParts(parts) {
  return parts.reduce(
    (sum, { passed, failed }) => ({ passed: sum.passed + passed, failed: sum.failed + failed }),
    { passed: 0, failed: 0 },
  );
}

/**
 * @param {string[][]} rows the first one is the header
 * @param {number} textColumns the number of columns that are aligned to the left
 */
function formatColumns(rows, textColumns) {
  const widths = rows[0]?.map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0))) ?? [];
  const align = (/** @type {string} */ cell, /** @type {number} */ column) =>
    column < textColumns ? cell.padEnd(widths[column] ?? 0) : cell.padStart(widths[column] ?? 0);
  return rows.map((row) => row.map(align).join('  ').trimEnd()).join('\n');
}

/**
 * @param {PartResult[]} parts
 * @returns {string} one line for each part, in columns
 */
export function formatParts(parts) {
  const rows = parts.map(({ part, passed, failed, skipped, seconds }) => [
    part,
    ...[passed, failed, skipped].map(String),
    seconds.toFixed(1),
  ]);
  return formatColumns([['part', 'passed', 'failed', 'skipped', 'seconds'], ...rows], 1);
}

/**
 * @param {FileResult[]} files
 * @returns {string} the slowest ten files, in columns
 */
export function formatSlowest(files) {
  const rows = files
    .toSorted((left, right) => right.seconds - left.seconds)
    .slice(0, slowestCount)
    .map(({ file, project, seconds }) => [file, project, seconds.toFixed(1)]);
  return formatColumns([['slowest files', 'project', 'seconds'], ...rows], 2);
}

/**
 * @param {FileResult[]} files
 * @returns {string} the first lines of each failure, for a reader who has only the end of the output
 */
export function formatFailures(files) {
  const shorten = (/** @type {string} */ failure) =>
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
