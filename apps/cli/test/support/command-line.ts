// @builds @spool/cli
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { devNull, tmpdir } from 'node:os';
import { PassThrough, Writable, type Readable } from 'node:stream';
import { text as readText } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { shortLivedNodeOptions } from '@spool/test-bed/replica.js';
import { until } from '@spool/test-bed/support/eventually.js';
import type { TestSpool } from '@spool/test-bed/support/spool.js';
import { runProgram } from '../../src/program.js';
import type { Surroundings } from '../../src/terminal.js';

const program = fileURLToPath(new URL('../../bin/spool.js', import.meta.url));

/** The result of a run of the command line. */
export interface RunResult {
  /** The exit code; null when a signal ended it. */
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** The command line as a process. */
export interface Run {
  /** Writes to its standard input. */
  write(text: string): void;
  /** Ends its standard input. */
  end(): void;
  /** Closes its output. */
  closeOutput(): void;
  signal(name: NodeJS.Signals): void;
  /** Waits until it has printed a text on either stream. */
  untilPrinted(text: string): Promise<true>;
  ended(): Promise<RunResult>;
}

/** The command line with an environment. */
export interface CommandLine {
  /** Starts the built program as a process, for signals, pipes and the programs that it starts. */
  start(...given: string[]): Run;
  /** Runs a command in this process, with a text on standard input. */
  run(given: readonly string[], input?: string): Promise<RunResult>;
  /** Runs a command in this process, with streams or signals of the test. */
  runWith(given: readonly string[], surroundings: Partial<Surroundings>, input?: string): Promise<RunResult>;
  /** Runs a command in this process and reads the JSON document that it prints. */
  json<Printed = Record<string, unknown>>(...given: string[]): Promise<Printed>;
}

type Environment = Readonly<Record<string, string>>;

/** Collects the text of a stream; returns its getter. */
const collect = (stream: Readable): (() => string) => {
  let text = '';
  stream.setEncoding('utf8').on('data', (part: string) => (text += part));
  return () => text;
};

const startProcess = (given: readonly string[], environment: Environment): Run => {
  const child = spawn(process.execPath, [...shortLivedNodeOptions, program, ...given], {
    // The repository may have a user's `spool.env`.
    cwd: tmpdir(),
    env: { PATH: process.env['PATH'], ...environment },
  });
  const [stdout, stderr] = [collect(child.stdout), collect(child.stderr)];
  // The process can end before it has read its input.
  child.stdin.on('error', () => undefined);
  const closed = once(child, 'close');
  return {
    write: (text) => void child.stdin.write(text),
    end: () => void child.stdin.end(),
    closeOutput: () => void child.stdout.destroy(),
    signal: (name) => void child.kill(name),
    untilPrinted: (text) => until(`"${text}"`, () => `${stdout()}${stderr()}`.includes(text)),
    ended: () => closed.then(() => ({ code: child.exitCode, stdout: stdout(), stderr: stderr() })),
  };
};

const runHere = async (
  given: readonly string[],
  environment: Environment,
  input = '',
  surroundings: Partial<Surroundings> = {},
): Promise<RunResult> => {
  const [stdin, stdout, stderr] = [new PassThrough().end(input), new PassThrough(), new PassThrough()];
  const printed = Promise.all([readText(stdout), readText(stderr)]);
  const { signal } = new AbortController();
  // This process runs in the repository, which may have a user's `spool.env`.
  const words = ['--env-file', devNull, ...given];
  const code = await runProgram(words, { stdin, stdout, stderr, environment, signal, ...surroundings });
  stdout.end();
  stderr.end();
  const [output, errors] = await printed;
  return { code, stdout: output, stderr: errors };
};

/** A stream whose writes fail as those to a closed pipe or a full disk do. */
export const failingStream = (code: 'EPIPE' | 'ENOSPC'): Writable =>
  new Writable({ write: (_chunk, _encoding, done) => done(Object.assign(new Error(code), { code })) });

/** The command line with these environment variables, and a directory for its data and its profiles. */
export const commandLine = (variables: Environment, directory = '/nowhere'): CommandLine => {
  const environment = () => ({ SPOOL_DATA_DIR: directory, XDG_CONFIG_HOME: directory, ...variables });
  return {
    start: (...given) => startProcess(given, environment()),
    run: (given, input) => runHere(given, environment(), input),
    runWith: (given, surroundings, input) => runHere(given, environment(), input, surroundings),
    json: async (...given) => {
      const { code, stdout, stderr } = await runHere([...given, '--json'], environment());
      if (code !== 0) throw new Error(`spool ${given.join(' ')} ended with ${code}: ${stderr}`);
      return JSON.parse(stdout);
    },
  };
};

/** The command line with the address and key of an installation, which may start later. */
export const commandLineOf = (spool: TestSpool): CommandLine =>
  commandLine({
    get SPOOL_URL() {
      return spool.url;
    },
    get SPOOL_API_KEY() {
      return spool.apiKey;
    },
  });
