/**
 * `npm test`: lint, types, format and build; the unit tests; the chart, the Compose files and the workflow where their
 * programs are found; the integration tests on one database server, with the query plans of the statements they send;
 * and the tests of HTTP, the client, the command line, the manual and the console. It starts what it needs and stops
 * what it started.
 *
 * `npm run test:all` adds the files marked `// @slow` or `// @nightly`, the integration tests on every server that is
 * found, and the short form of `npm run prove`. With `--rest`, it runs only those files and the prover.
 *
 * `node tools/test.mjs integration queues` runs one part, and in it the files whose path matches. Commas separate several
 * parts, and `--pace quick,slow` runs only the files of these paces.
 */
import './system/system-check.mjs';
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { describeDeploymentCoverage, findDeploymentPrograms } from './deployment/programs.mjs';
import { findBrowser } from './system/find-program.mjs';
import { prepareLanguages } from './testing/languages/install.mjs';
import { prepareBuild, preparePackages } from './build/prepare.mjs';
import { findTestServers } from './private-database/find-server.mjs';
import { listenForStop } from './system/processes.mjs';
import { groupsOfParts, subjects } from './testing/parts.mjs';
import { paces as allPaces } from './testing/pragmas.mjs';
import { oceanBaseParts, testOceanBase } from './testing/seekdb/test.mjs';
import { installKubernetes } from './testing/servers/install-conda.mjs';
import { makeTestDirectory, removeTestDirectory } from './testing/test-directory.mjs';
import {
  formatFailures,
  formatParts,
  formatSlowest,
  runCheck,
  runJest,
  runProver,
  sumParts,
} from './testing/test-run.mjs';
import {
  bundledPrograms,
  describeCoverage,
  preparedFolders,
  serverAdvice,
  startDatabases,
} from './testing/test-servers.mjs';

/** @typedef {import('./testing/test-run.mjs').Context} Context */
/** @typedef {import('./testing/test-run.mjs').FileResult} FileResult */
/** @typedef {import('./testing/test-run.mjs').PartResult} PartResult */
/** @typedef {{ parts: Set<string>, patterns: string[], paces: readonly string[] }} Selection */

const root = fileURLToPath(new URL('..', import.meta.url));
const testParts = ['unit', 'integration', ...Object.keys(subjects)];
const quickParts = ['checks', 'deployment', ...testParts];
/** `package` and `size` take too long for every change, and the parts after them need more than Node. */
const allParts = [
  ...quickParts,
  'prove',
  'package',
  'size',
  'languages',
  'sdks',
  'kubernetes',
  'keycloak',
  ...oceanBaseParts,
];
const partsOnOneServer = [...Object.keys(subjects), 'package', 'languages', 'sdks', 'keycloak'];
const partsOnServers = ['integration', 'size', ...partsOnOneServer];
/** Leaves out the integration tests of the other server. The query plans and the prover still use both. */
const integrationServer = process.env['SPOOL_TEST_INTEGRATION_SERVER'];
/** Each thread of the linter resolves the same types again, and the type checker needs the other cores. */
const lintThreads = Math.ceil(availableParallelism() / 2);
/** The type checker is a Go program, which takes less time if it collects garbage less often. */
const checkerVariables = { GOGC: '400' };

/** @param {string} message */
const report = (message) => console.log(message);

/**
 * @param {string[]} options the command line: nothing for the quick tests, or a part and patterns of test files
 * @returns {Selection}
 */
function parseOptions(options) {
  const { values, positionals } = parseArgs({
    args: options,
    options: { pace: { type: 'string' }, rest: { type: 'boolean', default: false } },
    allowPositionals: true,
  });
  const [names, ...patterns] = positionals;
  if (options.length === 0) return { parts: new Set(quickParts), patterns, paces: ['quick'] };
  const paces = values.pace?.split(',') ?? allPaces.filter((pace) => !values.rest || pace !== 'quick');
  const isAll = names === 'all' && patterns.length === 0;
  const parts = isAll
    ? [...(values.rest ? testParts : quickParts), 'prove']
    : (names ?? '').split(',').flatMap((name) => groupsOfParts.get(name) ?? name);
  if (
    parts.every((part) => allParts.includes(part)) &&
    paces.every((pace) => allPaces.some((one) => one === pace))
  )
    return { parts: new Set(parts), patterns, paces };
  throw new Error(
    `Use: node tools/test.mjs [${allParts.join(' | ')}] [pattern of test files] [--pace ${allPaces.join()}]\n or: node tools/test.mjs all [--rest]`,
  );
}

/** @param {Pick<Selection, 'paces'>} selection */
const isQuick = ({ paces }) => paces.join() === 'quick';

/**
 * @param {Context} context
 * @returns {Promise<PartResult[]>}
 */
async function runChecks(context) {
  const format = runCheck('format', ['oxfmt', '--check'], context);
  // The linter follows imports of other projects into their `dist` folders, so it waits until the build has written them.
  const build = await runCheck('build', ['nx', 'run-many', '-t', 'build'], context);
  const others = await Promise.all([
    runCheck('types', ['nx', 'run-many', '-t', 'typecheck'], { ...context, variables: checkerVariables }),
    // One run for all projects reads the types of shared packages once.
    runCheck('lint', ['oxlint'], { ...context, variables: { GOMAXPROCS: String(lintThreads) } }),
    format,
  ]);
  return [build, ...others];
}

/**
 * Runs the tests of one or several parts, then the query plans of the statements that a whole integration run recorded.
 *
 * @param {Selection & { deployments: string[] }} selection
 * @param {Context} context
 * @returns {Promise<{ parts: PartResult[], files: FileResult[] }>}
 */
async function runTests({ parts, patterns, paces, deployments }, context) {
  const onServers = partsOnServers.filter((part) => parts.has(part));
  const projects = onServers.flatMap((part) =>
    context.servers
      .filter(({ kind }) => part !== 'integration' || (integrationServer ?? kind) === kind)
      .slice(0, isQuick({ paces }) || partsOnOneServer.includes(part) ? 1 : undefined)
      .map(({ kind }) => `${part} ${kind}`),
  );
  projects.push(...deployments.map((name) => `deployment ${name}`));
  if (parts.has('kubernetes')) projects.push('deployment kubernetes');
  if (parts.has('unit')) projects.unshift('unit');
  if (projects.length === 0) return { parts: [], files: [] };
  const isSequential = parts.has('size') || parts.has('sdks');
  const tests = await runJest(projects, patterns, { ...context, paces, isSequential });
  if (!parts.has('integration') || patterns.length > 0) return tests;
  const planProjects = context.servers.map(({ kind }) => `plans ${kind}`);
  const plans = await runJest(planProjects, [], context);
  return { parts: [...tests.parts, ...plans.parts], files: [...tests.files, ...plans.files] };
}

/**
 * @template Result
 * @param {() => Promise<Result>} run
 * @param {() => Promise<unknown>} kill stops the servers, also when the run fails
 */
async function runThenKill(run, kill) {
  try {
    return await run();
  } finally {
    await kill();
  }
}

/**
 * @param {string[]} options the command line
 * @returns {Promise<number>} the exit code
 */
async function test(options) {
  const selection = parseOptions(options);
  const { parts } = selection;
  const stop = listenForStop();
  const { signal } = stop;
  await preparePackages(root, { signal });
  if (parts.has('languages')) await prepareLanguages(root, { signal });
  if (parts.has('kubernetes')) await installKubernetes(signal);
  const needsServers = partsOnServers.some((part) => parts.has(part));
  const isOnOceanBase = oceanBaseParts.some((part) => parts.has(part));
  const found = needsServers ? await findTestServers() : [];
  if (needsServers && found.length === 0) throw new Error(serverAdvice);
  const required = (process.env['SPOOL_TEST_REQUIRED_SERVERS'] ?? '').split(',').filter(Boolean);
  if (integrationServer !== undefined) required.push(integrationServer);
  const absent = required.filter((kind) => needsServers && !found.some((server) => server.kind === kind));
  if (absent.length > 0) throw new Error(`A required server is missing: ${absent.join(', ')}.`);
  const deployments = parts.has('deployment') ? findDeploymentPrograms() : [];
  if (parts.has('deployment') && parts.size === 1 && deployments.length === 0)
    throw new Error(describeDeploymentCoverage(deployments));
  const needsBrowser = ['console', 'package', 'keycloak'].some((part) => parts.has(part));
  const browser = needsBrowser ? await findBrowser(root, report) : '';
  const startedAt = performance.now();
  const directory = makeTestDirectory();
  try {
    const databases = startDatabases(found, { directory, browser });
    const checks = parts.has('checks') ? runChecks({ root, directory, servers: [], signal }) : [];
    const [{ servers, kill }, checked] = await Promise.all([databases, checks]);
    // A whole part starts so many replicas that the bundles are worth their build.
    if (selection.patterns.length === 0 && (needsServers || isOnOceanBase)) {
      await prepareBuild(root, { signal });
      Object.assign(process.env, bundledPrograms);
    }
    const context = { root, directory, servers, signal };
    const tests = isOnOceanBase
      ? await testOceanBase(selection, context)
      : await runThenKill(() => runTests({ ...selection, deployments }, context), kill);
    const variables = needsServers ? preparedFolders(directory) : {};
    const proved = parts.has('prove') ? [await runProver({ ...context, variables })] : [];
    if (signal.aborted) return stop.exitCode();
    const results = [...checked, ...tests.parts, ...proved];
    if (tests.files.length > 0) report(`\n${formatSlowest(tests.files)}\n${formatFailures(tests.files)}`);
    if (needsServers) report(`\n${describeCoverage(servers)}`);
    if (parts.has('integration') && integrationServer !== undefined)
      report(`The integration tests ran on ${integrationServer} only.`);
    if (parts.has('deployment')) report(describeDeploymentCoverage(deployments));
    if (parts.has('cli') && selection.paces.includes('nightly') && !process.env['SPOOL_TEST_POSTGRES'])
      report('Not covered: `spool relay` on PostgreSQL. Set SPOOL_TEST_POSTGRES=/path/to/postgres.');
    if (isQuick(selection)) report('`npm run test:all` adds the slow tests and the prover.');
    const minutes = ((performance.now() - startedAt) / 60_000).toFixed(1);
    const { passed, failed } = sumParts(results);
    report(`\n${formatParts(results)}\n\nTook ${minutes} minutes.\n\n${passed} passed, ${failed} failed`);
    return failed === 0 ? 0 : 1;
  } finally {
    removeTestDirectory(directory);
  }
}

process.exitCode = await test(process.argv.slice(2)).catch((error) => {
  console.error(`${error instanceof Error ? error.message : error}\n\n0 passed, 1 failed`);
  return 1;
});
