import { SpoolProblem, type SpoolProblemCode } from '../errors.js';
import type { Logger } from '../logger.js';
import { jitteredDelayMs, wait } from '../retry.js';
import type { SpoolClient } from '../spool-client.js';
import { wholeNumber } from '../worker/options.js';
import { pageRows, type OutboxRow, type OutboxTable } from './table.js';

/** The options of a relay. */
export interface RelayOptions {
  /** Its key needs the scope `enqueue`. */
  readonly client: SpoolClient;
  /** The pause after the backlog is relayed, in milliseconds; default 200. */
  readonly pollMs?: number;
  /** The delay before a refused task is sent again, in milliseconds; default 30,000. */
  readonly refusedRetryMs?: number;
  /** Receives refusals and errors; default `console`. */
  readonly logger?: Logger;
}

interface Batch {
  readonly queue: string;
  readonly rows: OutboxRow[];
}

/** Groups rows by queue. Batches that are sent in turn keep the order of each thread, also across queues. */
const batchesOf = (rows: readonly OutboxRow[]): Batch[] => {
  const batches: Batch[] = [];
  for (const row of rows) {
    const { threadId = null } = row.task;
    const hasThread = (batch: Batch) =>
      threadId !== null && batch.rows.some(({ task }) => task.threadId === threadId);
    const last = batches.findLast((batch) => batch.queue === row.queue || hasThread(batch));
    if (last?.queue === row.queue) last.rows.push(row);
    else batches.push({ queue: row.queue, rows: [row] });
  }
  return batches;
};

/** These concern a task or its queue. Other errors concern every task. */
const refusalCodes: ReadonlySet<SpoolProblemCode> = new Set([
  'validation_failed',
  'forbidden',
  'queue_not_found',
  'dedup_conflict',
]);

const isRefusal = (error: unknown): error is SpoolProblem =>
  error instanceof SpoolProblem && (refusalCodes.has(error.code) || error.status === 413);

const delayBounds = [1, 3_600_000] as const;
const failureDelays = { initialMs: 200, maxMs: 5_000 };

/**
 * Moves committed tasks from an outbox to Spool, and deletes their rows. Relays take no lock: each sends a row only
 * after Spool has the earlier rows of its thread, and the key of a row makes a second sending harmless.
 */
export class OutboxRelay {
  readonly #options: Required<RelayOptions>;
  readonly #stopping = new AbortController();
  #running: Promise<void> | null = null;

  /** Throws a RangeError for an option out of range. */
  constructor(
    private readonly table: Pick<OutboxTable<unknown>, 'readDue' | 'markRefused' | 'delete'>,
    { client, pollMs = 200, refusedRetryMs = 30_000, logger = console }: RelayOptions,
  ) {
    this.#options = {
      client,
      logger,
      pollMs: wholeNumber('pollMs', pollMs, delayBounds),
      refusedRetryMs: wholeNumber('refusedRetryMs', refusedRetryMs, delayBounds),
    };
  }

  /** Relays until {@link stop}, through outages of Spool and of the database. Throws an Error after a stop. */
  start(): void {
    if (this.#stopping.signal.aborted) throw new Error('This relay was stopped: make a new one.');
    this.#running ??= this.#run();
  }

  /** Aborts the request under way. The next relay sends its rows again. */
  async stop(): Promise<void> {
    this.#stopping.abort(new Error('The relay stops.'));
    await this.#running;
  }

  /** Relays the tasks that are committed now. Rejects when Spool or the database is away. */
  async flush(): Promise<void> {
    // One time for the whole flush: it tries each refused task once, so they cannot crowd out the others.
    const startedAtMs = Date.now();
    for (;;) {
      const rows = await this.table.readDue(startedAtMs);
      const heldThreads = new Set<unknown>();
      for (const batch of batchesOf(rows)) await this.#send(batch, heldThreads);
      if (rows.length < pageRows) return;
    }
  }

  async #run(): Promise<void> {
    const { signal } = this.#stopping;
    for (let failures = 0; !signal.aborted;) {
      try {
        await this.flush();
        failures = 0;
        await wait(this.#options.pollMs, signal);
      } catch (error) {
        failures += 1;
        if (!signal.aborted)
          this.#options.logger.error({ err: error }, 'The outbox relay failed, and tries again.');
        await wait(jitteredDelayMs(failures, failureDelays, { random: Math.random() }), signal);
      }
    }
  }

  /** A batch is all or nothing, so the rows of a refused one are sent one by one. */
  async #send({ queue, rows: all }: Batch, heldThreads: Set<unknown>): Promise<void> {
    const { client, logger, refusedRetryMs } = this.#options;
    const rows = all.filter(({ task }) => !heldThreads.has(task.threadId));
    const [first] = rows;
    if (first === undefined) return;
    try {
      await client.tasks.enqueueBatch(
        queue,
        rows.map(({ task }) => task),
        { signal: this.#stopping.signal },
      );
      await this.table.delete(rows.map(({ id }) => id));
    } catch (error) {
      if (!isRefusal(error)) throw error;
      if (rows.length > 1) {
        for (const row of rows) await this.#send({ queue, rows: [row] }, heldThreads);
        return;
      }
      if (typeof first.task.threadId === 'string') heldThreads.add(first.task.threadId);
      await this.table.markRefused(first.id, `${error.code}: ${error.detail}`, Date.now() + refusedRetryMs);
      logger.error({ err: error, outboxId: first.id, queue }, 'Spool refuses a task of the outbox.');
    }
  }
}
