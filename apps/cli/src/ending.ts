import type { Writable } from 'node:stream';
import { CommandError, exitCodes, messageOf } from './errors.js';

/**
 * The ends of a run that its command does not choose: standard output fails, or a second signal arrives. A failed
 * write never throws, so that no command stops between two steps of its work.
 */
export class Ending {
  /** Says how far the command has come, and how to go on. Commands with several steps replace it. */
  describe: (() => string) | null = null;
  /** Runs after a second signal, before the program exits. */
  onForced: (() => Promise<void>) | null = null;
  readonly #outputLost = new AbortController();
  #lastWrite: Promise<void> = Promise.resolve();

  constructor(private readonly stdout: Writable) {
    stdout.on('error', (error) => this.#outputLost.abort(error));
  }

  /** Fires when standard output has failed, with the error. */
  get outputLost(): AbortSignal {
    return this.#outputLost.signal;
  }

  /** The sentence on the failure of standard output. */
  get outputFailure(): string {
    return `Standard output cannot be written (${messageOf(this.outputLost.reason)}).`;
  }

  /** Writes to standard output. Resolves when the text is written or lost. */
  write(text: string): Promise<void> {
    if (this.outputLost.aborted) return Promise.resolve();
    this.#lastWrite = new Promise((resolve) => {
      this.stdout.write(text, (error) => {
        if (error) this.#outputLost.abort(error);
        resolve();
      });
    });
    return this.#lastWrite;
  }

  /** Throws a CommandError if output was lost. A reader that has closed its pipe, such as head, wants no more. */
  async checkOutput(): Promise<void> {
    await this.#lastWrite;
    const { aborted, reason } = this.outputLost as { aborted: boolean; reason?: NodeJS.ErrnoException };
    if (!aborted || reason?.code === 'EPIPE') return;
    const progress =
      this.describe?.() ?? 'The output is incomplete. Any change that the command asked for is made.';
    throw new CommandError(`${this.outputFailure}\n${progress}`, exitCodes.refused);
  }

  /** Rejects with a CommandError when the signal fires. */
  async rejectAt(secondSignal: AbortSignal | undefined): Promise<never> {
    await new Promise((resolve) => secondSignal?.addEventListener('abort', resolve));
    await this.onForced?.();
    const progress =
      this.describe?.() ?? 'It is unknown whether the command took effect: check before you repeat it.';
    throw new CommandError(`Ended at once.\n${progress}`, exitCodes.interrupted);
  }
}
