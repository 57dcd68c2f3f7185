import { limits, logLevel, type LogLevel, type NewLogLine } from '@spool/contracts';
import type { WorkerEmitter } from './events.js';
import type { HeldTask } from './held-task.js';
import type { WorkerSettings } from './options.js';

const gatherMs = 500;
/** The settlement of a task waits for its last lines, but not for long. */
const sendTimeoutMs = 5_000;

/** JavaScript can log any value, and a log line must never fail its task. */
const textOf = (message: unknown): string => {
  if (typeof message === 'string') return message;
  try {
    return message instanceof Object && !(message instanceof Error)
      ? JSON.stringify(message) || ''
      : String(message);
  } catch {
    return 'A value that cannot be written as text.';
  }
};

/** Sends the lines of one run to the log of its task, in order. Lines that cannot be sent are dropped. */
export class RunLog {
  readonly #lines: NewLogLine[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #sending: Promise<void> | null = null;
  #isClosed = false;

  constructor(
    private readonly held: HeldTask,
    private readonly parts: { readonly settings: WorkerSettings; readonly events: WorkerEmitter },
  ) {}

  /** Adds a line. No more is held than Spool would keep. */
  add(message: unknown, level: LogLevel = 'info'): void {
    if (this.#isClosed) return;
    // Spool would refuse all lines of the call for one unknown level.
    this.#lines.push({
      message: textOf(message).slice(0, limits.logLineBytes),
      level: logLevel.safeParse(level).data ?? 'info',
    });
    if (this.#lines.length > limits.logLines) this.#lines.shift();
    this.#timer ??= setTimeout(() => this.#startSending(), gatherMs);
  }

  /** Takes no further lines. Returns the sending of the last ones, which never rejects; null where there is none. */
  close(): Promise<void> | null {
    this.#isClosed = true;
    this.#startSending();
    return this.#sending;
  }

  #startSending(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#lines.length > 0) this.#sending = this.#sendAfter(this.#sending);
  }

  async #sendAfter(earlier: Promise<void> | null): Promise<void> {
    await earlier;
    const { settings, events } = this.parts;
    const { id, leaseToken } = this.held.task;
    const unsent = this.#lines.splice(0);
    try {
      while (unsent.length > 0 && !this.held.isLost) {
        const lines = unsent.splice(0, limits.logLinesPerCall);
        await settings.client.tasks.log(id, { leaseToken, lines }, { timeoutMs: sendTimeoutMs });
      }
    } catch (error) {
      events.reportError(error, 'logging');
    }
  }
}
