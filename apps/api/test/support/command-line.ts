import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { shortLivedNodeOptions } from '@spool/test-bed/replica.js';
import { until } from './eventually.js';
import type { TestSpool } from './spool.js';

const program = fileURLToPath(new URL('../../../cli/bin/spool.js', import.meta.url));

/** The result of a run of the command line. */
export interface RunResult {
  /** The exit code; null when a signal ended it. */
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** A run of the command line. */
export interface Run {
  /** Writes to its standard input. */
  write(text: string): void;
  /** Ends its standard input. */
  end(): void;
  /** Closes its output. */
  closeOutput(): void;
  signal(name: NodeJS.Signals): void;
  /** Waits until it has printed a text on either stream. */
  untilPrinted(text: string): Promise<void>;
  ended(): Promise<RunResult>;
}

/** The command line with an environment. */
export interface CommandLine {
  /** Starts `spool` with these arguments. */
  start(...given: string[]): Run;
  /** Runs it to its end with a text on standard input. */
  run(given: readonly string[], input?: string): Promise<RunResult>;
  /** Runs it to its end and reads the JSON document that it prints. */
  json<Printed = Record<string, unknown>>(...given: string[]): Promise<Printed>;
}

/** The command line as a process with these environment variables. Build first. */
export const commandLine = (
  environment: Readonly<Record<string, string>>,
  directory = '/nowhere',
): CommandLine => {
  const start = (...given: string[]): Run => {
    const child = spawn(process.execPath, [...shortLivedNodeOptions, program, ...given], {
      env: {
        PATH: process.env['PATH'],
        SPOOL_DATA_DIR: directory,
        XDG_CONFIG_HOME: directory,
        ...environment,
      },
      stdio: ['pipe', 'pipe', 'pipe'],
    });
    let stdout = '';
    let stderr = '';
    child.stdout.on('data', (chunk: Buffer) => (stdout += chunk.toString('utf8')));
    child.stderr.on('data', (chunk: Buffer) => (stderr += chunk.toString('utf8')));
    // The process can end before it has read its input.
    child.stdin.on('error', () => undefined);
    const ended = new Promise<RunResult>((resolve) =>
      child.once('close', (code) => resolve({ code, stdout, stderr })),
    );
    return {
      write: (text) => void child.stdin.write(text),
      end: () => void child.stdin.end(),
      closeOutput: () => void child.stdout.destroy(),
      signal: (name) => void child.kill(name),
      untilPrinted: async (text) => {
        await until(`"${text}"`, () => `${stdout}${stderr}`.includes(text));
      },
      ended: () => ended,
    };
  };
  const run = (given: readonly string[], input = ''): Promise<RunResult> => {
    const running = start(...given);
    running.write(input);
    running.end();
    return running.ended();
  };
  return {
    start,
    run,
    json: async (...given) => {
      const { code, stdout, stderr } = await run([...given, '--json']);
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
