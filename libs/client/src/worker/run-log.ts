import { limits, logLevel, type LogLevel, type NewLogLine } from '@spool/contracts';
import { isUnexpectedAnswer } from '../errors.js';
import { isRefusal } from '../refusals.js';
import type { WorkerEmitter } from './events.js';
import type { HeldTask } from './held-task.js';
import type { WorkerSettings } from './options.js';

const gatherMs = 500;
/** The longest time that a task's settlement waits for its last log lines. */
const sendTimeoutMs = 5_000;
/**
 * How long a settlement waits for log lines once the run's signal has fired. The wait is short, because the remaining
 * time is needed to report the outcome.
 */
const cancelledWaitMs = 500;

/** Converts any logged value to a string. It never throws, because logging must not fail the task. */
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
  #givingUp: AbortController | undefined;

  constructor(
    private readonly held: HeldTask,
    private readonly parts: { readonly settings: WorkerSettings; readonly events: WorkerEmitter },
  ) {}

  /** Adds a line. The buffer holds no more lines than Spool would keep. */
  add(message: unknown, level: LogLevel = 'info'): void {
    if (this.#isClosed) return;
    // Fall back to `info`, because one unknown level would make Spool refuse every line in the request.
    this.#lines.push({
      message: textOf(message).slice(0, limits.logLineBytes),
      level: logLevel.safeParse(level).data ?? 'info',
    });
    if (this.#lines.length > limits.logLines) this.#lines.shift();
    this.#timer ??= setTimeout(() => this.#startSending(), gatherMs);
  }

  /**
   * Closes the log. Returns a promise for sending the last lines, which never rejects, or null if nothing was logged.
   */
  close(): Promise<void> | null {
    this.#isClosed = true;
    this.#startSending();
    return this.#sending === null ? null : this.#awaitLast(this.#sending);
  }

  async #awaitLast(sending: Promise<void>): Promise<void> {
    const timers: ReturnType<typeof setTimeout>[] = [];
    const isLate = await new Promise<boolean>((resolve) => {
      const endAfter = (delayMs: number): void => void timers.push(setTimeout(() => resolve(true), delayMs));
      endAfter(this.held.cancelReason === null ? sendTimeoutMs : cancelledWaitMs);
      this.held.onCancel(() => endAfter(cancelledWaitMs));
      void sending.then(() => resolve(false));
    });
    for (const timer of timers) clearTimeout(timer);
    if (isLate)
      this.#givingUp?.abort(
        new Error('The last lines of a log are dropped, because the outcome of their task cannot wait.'),
      );
  }

  #startSending(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#lines.length > 0) this.#sending = this.#sendAfter(this.#sending);
  }

  async #sendAfter(earlier: Promise<void> | null): Promise<void> {
    await earlier;
    const unsent = this.#lines.splice(0);
    while (unsent.length > 0) await this.#send(unsent.splice(0, limits.logLinesPerCall));
  }

  /**
   * Sends log lines. A failed request is not retried, because that could duplicate lines. The exception is a request
   * that a gateway refused, whose lines are sent again one by one.
   */
  async #send(lines: NewLogLine[]): Promise<void> {
    const { settings, events } = this.parts;
    const { id, leaseToken } = this.held.task;
    const { signal } = (this.#givingUp ??= new AbortController());
    if (this.held.isLost || signal.aborted) return;
    try {
      await settings.client.tasks.log(id, { leaseToken, lines }, { signal, timeoutMs: sendTimeoutMs });
    } catch (error) {
      if (lines.length > 1 && isUnexpectedAnswer(error) && isRefusal(error))
        for (const line of lines) await this.#send([line]);
      else events.reportError(error, 'logging');
    }
  }
}
