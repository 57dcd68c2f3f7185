/**
 * `npm run test:servers`: the servers that the manual names. It checks that MySQL is refused where it is too old, and
 * runs the integration tests on three versions of MySQL, on the installed MariaDB and on OceanBase.
 *
 * `--short` checks one refusal, and runs the short form of the tests on OceanBase.
 */
import '../../system/system-check.cjs';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { prepareBuild, preparePackages } from '../../build/prepare.ts';
import { listenForStop } from '../../system/processes.ts';
import { installMysql } from './install-conda.ts';
import { checkRefusal, type Counts } from './refusal.ts';

interface Step {
  name: string;
  run: () => Promise<Counts>;
}

const root = fileURLToPath(new URL('../../..', import.meta.url));
const refusedVersions = ['8.0.19', '8.0.20'];
/** The oldest, the series that Compose ships, and the newest. */
const testedVersions = ['8.0.21', '8.4.2', '9.6.0'];

const stop = listenForStop();
const { signal } = stop;

/** Runs a part of `npm test`. A run that ends badly, or without its counts, is at least one failure. */
async function runPart(part: string, variables: Record<string, string> = {}): Promise<Counts> {
  const env = { ...process.env, SPOOL_TEST_MYSQLD: '', SPOOL_TEST_REQUIRED_SERVERS: '', ...variables };
  const child = spawn(process.execPath, ['tools/test.ts', part], {
    cwd: root,
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const end = () => void child.kill();
  signal.addEventListener('abort', end);
  let tail = '';
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
    process.stdout.write(chunk);
    tail = `${tail}${chunk}`.slice(-100);
  });
  await once(child, 'close');
  signal.removeEventListener('abort', end);
  const [, passed = 0, failed = 1] = /(\d+) passed, (\d+) failed\s*$/.exec(tail) ?? [];
  return { passed: Number(passed), failed: Math.max(Number(failed), child.exitCode === 0 ? 0 : 1) };
}

/** Installs the servers first, so that a missing one ends the run before its long steps. */
async function prepareSteps(isShort: boolean): Promise<Step[]> {
  const steps: Step[] = [];
  for (const version of isShort ? refusedVersions.slice(0, 1) : refusedVersions) {
    const binary = await installMysql(version, signal);
    steps.push({ name: `refusal of MySQL ${version}`, run: () => checkRefusal(root, { version, binary }) });
  }
  if (isShort) return [...steps, { name: 'OceanBase, short', run: () => runPart('oceanbase-short') }];
  for (const version of testedVersions) {
    const variables = {
      SPOOL_TEST_MYSQLD: await installMysql(version, signal),
      SPOOL_TEST_INTEGRATION_SERVER: 'mysql',
    };
    steps.push({ name: `MySQL ${version}`, run: () => runPart('integration', variables) });
  }
  return [
    ...steps,
    { name: 'MariaDB', run: () => runPart('integration', { SPOOL_TEST_INTEGRATION_SERVER: 'mariadb' }) },
    { name: 'OceanBase', run: () => runPart('oceanbase') },
  ];
}

const printError = (error: unknown) => console.error(error instanceof Error ? error.message : error);

const formatCounts = ({ passed, failed }: Counts) => `${passed} passed, ${failed} failed`;

/**
 * @param options the command line
 * @returns the exit code
 */
async function testServers(options: string[]): Promise<number> {
  if (options.some((option) => option !== '--short'))
    throw new Error('Use: npm run test:servers [-- --short]');
  if (process.platform !== 'linux') throw new Error('These tests need Linux.');
  const steps = await prepareSteps(options.length > 0);
  await preparePackages(root, { signal });
  await prepareBuild(root, { signal });
  const total = { passed: 0, failed: 0 };
  const lines = [];
  for (const { name, run } of steps) {
    console.log(`\n══ ${name}`);
    const counts = await run().catch((error) => {
      printError(error);
      return { passed: 0, failed: 1 };
    });
    if (signal.aborted) return stop.exitCode();
    total.passed += counts.passed;
    total.failed += counts.failed;
    lines.push(`${name}: ${formatCounts(counts)}`);
  }
  console.log(`\n${lines.join('\n')}\n\n${formatCounts(total)}`);
  return total.failed === 0 ? 0 : 1;
}

process.exitCode = await testServers(process.argv.slice(2)).catch((error) => {
  printError(error);
  console.log('\n0 passed, 1 failed');
  return 1;
});
