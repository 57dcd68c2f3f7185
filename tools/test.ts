/**
 * `npm test`: the quick tests. These are unit tests, integration tests on one database server, and tests of HTTP, the
 * client, the command line, the manual and the console. It builds and starts what it needs, and stops what it started.
 *
 * `npm run test:all` adds the format, the linter and the type checker; the chart, the Compose files and the workflow where
 * their programs are found; the slow and nightly tests; the integration tests and the query plans on every server that
 * is found; and the short form of `npm run prove`. With `--rest`, it runs only the slower tests and the prover.
 *
 * `node tools/test.ts integration queues` runs one part, and in it the files whose path matches. Commas separate several
 * parts, and `--pace quick,slow` runs only the tests of these paces.
 */
import './system/system-check.cjs';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { checkSources } from './checks/source-checks.ts';
import { describeDeploymentCoverage, findDeploymentPrograms } from './deployment/programs.ts';
import { findBrowser } from './system/find-browser.ts';
import { prepareLanguages } from './testing/languages/install.ts';
import { prepareBuild, preparePackages } from './build/prepare.ts';
import { findTestServers, readRequiredKinds } from './testing/find-test-servers.ts';
import { listenForStop } from './system/processes.ts';
import { groupsOfParts, subjects } from './testing/parts.ts';
import { paces as allPaces } from './testing/paces.ts';
import { oceanBaseParts, testOceanBase } from './testing/seekdb/test.ts';
import { installKubernetes } from './testing/servers/install-conda.ts';
import { makeTestDirectory, removeTestDirectory } from './testing/test-directory.ts';
import {
  formatFailures,
  formatParts,
  formatSlowest,
  runJest,
  runProver,
  sumParts,
  type Context,
  type FileResult,
  type PartResult,
} from './testing/test-run.ts';
import {
  bundledPrograms,
  describeCoverage,
  preparedFolders,
  serverAdvice,
  startDatabases,
} from './testing/test-servers.ts';

interface Selection {
  parts: Set<string>;
  patterns: string[];
  paces: readonly string[];
}

const root = fileURLToPath(new URL('..', import.meta.url));
const testParts = ['unit', 'integration', ...Object.keys(subjects)];
/** The demo and the benchmark have no quick tests. */
const quickParts = testParts.filter((part) => part !== 'programs');
const checkParts = ['checks', 'deployment'];
/** `package` and `size` take too long for every change, and the parts after them need more than Node. */
const allParts = [
  ...checkParts,
  ...testParts,
  'plans',
  'prove',
  'package',
  'size',
  'languages',
  'sdks',
  'kubernetes',
  'keycloak',
  'browsers',
  'runtimes',
  'group',
  ...oceanBaseParts,
];
const partsOnOneServer = [
  ...Object.keys(subjects),
  'package',
  'languages',
  'sdks',
  'keycloak',
  'browsers',
  'runtimes',
  'group',
];
const partsOnEachServer = ['integration', 'plans', 'size'];
const partsOnServers = [...partsOnEachServer, ...partsOnOneServer];
/** Leaves out the integration tests of the other server. The query plans and the prover still use both. */
const integrationServer = process.env['SPOOL_TEST_INTEGRATION_SERVER'];
/** Without the nightly pace, the prover runs only a deliberate bug, a switchover and short faults. */
const mainStages = ['--minutes', '0.2', '--only', 'negative-controls,switchover,short-faults'];

const report = (message: string) => console.log(message);

/** @param options the command line: nothing for the quick tests, or a part and patterns of test files */
function parseOptions(options: string[]): Selection {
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
    ? [...(values.rest ? [] : checkParts), ...testParts, 'prove']
    : (names ?? '').split(',').flatMap((name) => groupsOfParts.get(name) ?? name);
  if (
    parts.every((part) => allParts.includes(part)) &&
    paces.every((pace) => allPaces.some((one) => one === pace))
  )
    return { parts: new Set(parts), patterns, paces };
  throw new Error(
    `Use: node tools/test.ts [${allParts.join(' | ')}] [pattern of test files] [--pace ${allPaces.join()}]\n or: node tools/test.ts all [--rest]`,
  );
}

const isQuick = ({ paces }: Pick<Selection, 'paces'>) => paces.join() === 'quick';

/** Only some parts are worth a second server, and no part of `npm test` is. */
async function chooseServers(selection: Selection) {
  const found = await findTestServers();
  if (found.length === 0) throw new Error(serverAdvice);
  const absent = readRequiredKinds().filter((kind) => !found.some((server) => server.kind === kind));
  if (absent.length > 0) throw new Error(`A required server is missing: ${absent.join(', ')}.`);
  const needsEach = !isQuick(selection) && partsOnEachServer.some((part) => selection.parts.has(part));
  return needsEach ? found : found.filter(({ kind }) => (integrationServer ?? kind) === kind).slice(0, 1);
}

/** Runs the tests of one or several parts. The query plans come last, because they include what the other tests have sent. */
async function runTests(
  { parts, patterns, paces, deployments }: Selection & { deployments: string[] },
  context: Context,
): Promise<{ parts: PartResult[]; files: FileResult[] }> {
  const onServers = partsOnServers.filter((part) => part !== 'plans' && parts.has(part));
  const projects = onServers.flatMap((part) =>
    context.servers
      .filter(({ kind }) => part !== 'integration' || (integrationServer ?? kind) === kind)
      .slice(0, partsOnOneServer.includes(part) ? 1 : undefined)
      .map(({ kind }) => `${part} ${kind}`),
  );
  projects.push(...deployments.map((name) => `deployment ${name}`));
  if (parts.has('kubernetes')) projects.push('deployment kubernetes');
  if (parts.has('unit')) projects.unshift('unit');
  const isSequential = parts.has('size') || parts.has('sdks');
  const tests =
    projects.length === 0
      ? { parts: [], files: [] }
      : await runJest(projects, patterns, { ...context, paces, isSequential });
  const isWhole = parts.has('integration') && patterns.length === 0 && !isQuick({ paces });
  if (!isWhole && !parts.has('plans')) return tests;
  const planProjects = context.servers.map(({ kind }) => `plans ${kind}`);
  const plans = await runJest(planProjects, [], context);
  return { parts: [...tests.parts, ...plans.parts], files: [...tests.files, ...plans.files] };
}

/** @param kill stops the servers, also when the run fails */
async function runThenKill<Result>(run: () => Promise<Result>, kill: () => Promise<unknown>) {
  try {
    return await run();
  } finally {
    await kill();
  }
}

/**
 * @param options the command line
 * @returns the exit code
 */
async function test(options: string[]): Promise<number> {
  const selection = parseOptions(options);
  const { parts } = selection;
  const stop = listenForStop();
  const { signal } = stop;
  await preparePackages(root, { signal });
  if (parts.has('languages')) await prepareLanguages(root, { signal });
  if (parts.has('kubernetes')) await installKubernetes(signal);
  const needsServers = partsOnServers.some((part) => parts.has(part));
  const isOnOceanBase = oceanBaseParts.some((part) => parts.has(part));
  const chosen = needsServers ? await chooseServers(selection) : [];
  const deployments = parts.has('deployment') ? findDeploymentPrograms() : [];
  if (parts.has('deployment') && parts.size === 1 && deployments.length === 0)
    throw new Error(describeDeploymentCoverage(deployments));
  const needsBrowser = ['console', 'package', 'keycloak', 'browsers'].some((part) => parts.has(part));
  const browser = needsBrowser ? await findBrowser(root, report) : '';
  const startedAt = performance.now();
  const directory = makeTestDirectory();
  try {
    // The slower tests of a whole part start so many replicas that the bundles are worth their build.
    const usesBundles =
      selection.patterns.length === 0 && !isQuick(selection) && (needsServers || isOnOceanBase);
    const build = usesBundles || parts.has('checks') ? prepareBuild(root, { signal }) : undefined;
    const databases = startDatabases(chosen, { directory, browser });
    // After a failed build, the removal of the directory can end only the servers that have started.
    await Promise.allSettled([databases, build]);
    const [{ servers, kill }] = await Promise.all([databases, build]);
    if (usesBundles) Object.assign(process.env, bundledPrograms);
    const context = { root, directory, servers, signal };
    const checked = parts.has('checks') ? await checkSources(context) : [];
    const tests = isOnOceanBase
      ? await testOceanBase(selection, context)
      : await runThenKill(() => runTests({ ...selection, deployments }, context), kill);
    const variables = needsServers ? preparedFolders(directory) : {};
    const proverOptions = selection.paces.includes('nightly') ? undefined : mainStages;
    const proved = parts.has('prove') ? [await runProver({ ...context, variables }, proverOptions)] : [];
    if (signal.aborted) return stop.exitCode();
    const results = [...checked, ...tests.parts, ...proved];
    if (tests.files.length > 0) report(`\n${formatSlowest(tests.files)}\n${formatFailures(tests.files)}`);
    if (needsServers) report(`\n${describeCoverage(servers)}`);
    if (parts.has('integration') && integrationServer !== undefined)
      report(`The integration tests ran on ${integrationServer} only.`);
    if (parts.has('deployment')) report(describeDeploymentCoverage(deployments));
    if (parts.has('cli') && selection.paces.includes('nightly') && !process.env['SPOOL_TEST_POSTGRES'])
      report('Not covered: `spool relay` on PostgreSQL. Set SPOOL_TEST_POSTGRES=/path/to/postgres.');
    if (tests.parts.length > 0 && tests.files.length === 0 && root.includes('['))
      report(`Jest finds no tests in a path with square brackets. Rename the folder ${root}.`);
    if (isQuick(selection))
      report('`npm run test:all` adds the linter, the type checker, the slower tests and the prover.');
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
