import { execFile, spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { ownCheckout } from '../checkouts.js';
import { queue, type SpoolSide } from './spool-side.js';

export type Command = readonly [program: string, ...options: string[]];

export const run = async (folder: string, [program, ...options]: Command): Promise<void> => {
  try {
    await promisify(execFile)(program, options, { cwd: folder });
  } catch (error) {
    throw new Error(`This workload needs a JDK, Maven and Python. ${String(error)}`, { cause: error });
  }
};

export const listLibraries = [
  'org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath',
  '-Dmdep.outputFile=target/classpath.txt',
];

const buildJava = async (checkout: string): Promise<Command> => {
  await run(path.join(checkout, 'sdks/java/spool-client'), [
    'mvn',
    '-B',
    '-q',
    'test-compile',
    ...listLibraries,
  ]);
  const built = (name: string) => path.join(checkout, `sdks/java/spool-client/target/${name}`);
  const classpath = [built('classes'), built('test-classes'), readFileSync(built('classpath.txt'), 'utf8')];
  // Without a limit, the JVM sizes its heap by the machine's memory.
  return ['java', '-Xmx128m', '-cp', classpath.join(path.delimiter), 'dev.spool.client.Conformance'];
};

/** Installs the library of a checkout into a virtual environment, and returns its interpreter. */
export const installPython = async (checkout: string): Promise<string> => {
  const folder = path.join(checkout, 'bench/.data/python');
  const python = path.join(folder, 'bin', 'python');
  if (!existsSync(python)) await run(path.join(checkout, 'bench'), ['python3', '-m', 'venv', folder]);
  await run(path.join(checkout, 'sdks/python'), [
    python,
    '-m',
    'pip',
    'install',
    '-c',
    'requirements-dev.txt',
    '-e',
    '.',
  ]);
  return python;
};

const buildPython = async (checkout: string): Promise<Command> => [
  await installPython(checkout),
  path.join(checkout, 'sdks/python/tests/conformance.py'),
];

/** Builds a worker of each library. Node's worker comes first. */
export const buildWorkerPrograms = async (checkout = ownCheckout): Promise<ReadonlyMap<string, Command>> => {
  const [java, python] = await Promise.all([buildJava(checkout), buildPython(checkout)]);
  return new Map<string, Command>([
    ['Node', [process.execPath, fileURLToPath(new URL('node-worker.js', import.meta.url)), checkout]],
    ['Java', java],
    ['Python', python],
    ['async Python', [...python, 'async']],
  ]);
};

/** Starts a worker of the benchmark's queue. It ends with this process at the latest. */
export const startWorker = (
  { api }: SpoolSide,
  [program, ...options]: Command,
  variables: Readonly<Record<string, string>> = {},
) => {
  const worker = spawn(program, options, {
    env: {
      PATH: process.env['PATH'],
      SPOOL_URL: api.url,
      SPOOL_API_KEY: api.apiKey,
      SPOOL_QUEUE: queue,
      ...variables,
    },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const kill = () => worker.kill('SIGKILL');
  process.once('exit', kill);
  worker.once('close', () => process.off('exit', kill));
  return worker;
};
