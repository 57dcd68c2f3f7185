import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync, readSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { StringDecoder } from 'node:string_decoder';
import type { Transcript } from './transcript.js';

export type Command = readonly [program: string, ...options: string[]];

interface ProgramOptions {
  readonly command: Command;
  readonly environment: Readonly<Record<string, string>>;
  readonly outputFile: string;
  readonly transcript: Transcript;
  readonly onLine: (line: string) => void;
}

const chunk = Buffer.alloc(65_536);

/**
 * One process of the program under test. Its output goes to a file, which the suite reads whenever a request arrives.
 * With a pipe, a request could overtake a line that was printed before it.
 */
export class Program {
  /** Null while it runs. */
  ending: string | null = null;
  /** Its lines on standard error. */
  readonly log: string[] = [];
  readonly #child: ChildProcess;
  readonly #ended: Promise<unknown>;
  readonly #decoder = new StringDecoder();
  #file: number | null;
  #position = 0;
  #unfinishedLine = '';

  constructor(private readonly options: ProgramOptions) {
    const { command, environment, outputFile, transcript } = options;
    const [program, ...words] = command;
    this.#file = openSync(outputFile, 'a+');
    this.#child = spawn(program, words, {
      env: { ...process.env, ...environment },
      stdio: ['pipe', this.#file, 'pipe'],
    });
    const { stdin, stderr } = this.#child;
    stdin?.on('error', ({ message }) => transcript.add('stdin', message));
    if (stderr !== null)
      createInterface(stderr).on('line', (line) => {
        this.log.push(line);
        // The frames of a few stack traces would fill the whole transcript.
        if (!/^\s+at /.test(line)) transcript.add('stderr', line);
      });
    this.#ended = new Promise<string>((resolve) => {
      this.#child.on('error', ({ message }) => resolve(message));
      this.#child.once('exit', (code, signal) => resolve(signal ?? `code ${code}`));
    }).then((ending) => {
      this.read();
      transcript.add('exit', ending);
      return (this.ending = ending);
    });
  }

  /** Passes on the lines that were printed since the last call. */
  read(): void {
    while (this.#file !== null) {
      const length = readSync(this.#file, chunk, { position: this.#position });
      if (length === 0) return;
      this.#position += length;
      const lines = (this.#unfinishedLine + this.#decoder.write(chunk.subarray(0, length))).split(/\r?\n/);
      this.#unfinishedLine = lines.pop() ?? '';
      for (const line of lines) {
        this.options.transcript.add('stdout', line);
        this.options.onLine(line);
      }
    }
  }

  write(line: string): void {
    this.options.transcript.add('stdin', line);
    this.#child.stdin?.write(`${line}\n`);
  }

  signal(name: NodeJS.Signals): void {
    this.options.transcript.add('signal', name);
    this.#child.kill(name);
  }

  async kill(): Promise<void> {
    if (this.ending === null) this.signal('SIGKILL');
    await this.#ended;
    this.#child.stderr?.destroy();
    if (this.#file !== null) closeSync(this.#file);
    this.#file = null;
  }
}
