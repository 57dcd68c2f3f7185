import { issueMessage, limits, newTask, queueName } from '@spool/contracts';
import { z } from 'zod';
import { captureContext } from '../async-context.js';
import { positiveDuration } from '../durations.js';
import { SpoolProblem } from '../errors.js';
import { assertSerializableBody, isRecord } from '../json.js';
import type { Logger } from '../logger.js';
import { mayBeFromGateway } from '../refusals.js';
import { boundedRetryAfterMs, jitteredDelayMs, wait } from '../retry.js';
import type { SpoolClient } from '../spool-client.js';
import type { NewTask } from '../tasks.js';
import { wholeNumber } from '../worker/options.js';
import type { OutboxDriver } from './drivers.js';
import { BatchSender } from './sending.js';
import { OutboxTable, pageRows, type OutboxRow, type OutboxStatus, type RefusedTask } from './table.js';

/** The options of an outbox. */
export interface OutboxOptions {
  /** Default `spool_outbox`. */
  readonly table?: string;
  /**
   * How long Spool keeps the key of each task, whatever the queue's window is, in milliseconds: one minute to 30 days, the
   * default. A relay that crashes must be back within that time, or it can enqueue its last batch twice.
   */
  readonly dedupWindowMs?: number;
}

const minDedupWindowMs = 60_000;
const request = z.object({ queue: queueName, task: newTask });

/** Enqueues tasks in the transactions of the application's database: a task exists exactly if its transaction commits. */
export class Outbox<Transaction> {
  readonly #table: OutboxTable<Transaction>;
  readonly #dedupWindowMs: number;

  /** Throws a RangeError for an option out of range. */
  constructor(
    driver: OutboxDriver<Transaction>,
    { table = 'spool_outbox', dedupWindowMs = limits.dedupWindowMs }: OutboxOptions = {},
  ) {
    this.#table = new OutboxTable(driver, table);
    this.#dedupWindowMs = wholeNumber('dedupWindowMs', dedupWindowMs, [
      minDedupWindowMs,
      limits.dedupWindowMs,
    ]);
  }

  /** The statement that creates the table, for a migration. */
  get tableDefinition(): string {
    return this.#table.definition;
  }

  /** Creates the table, unless it exists. */
  createTable(): Promise<void> {
    return this.#table.create();
  }

  /**
   * Writes a task in a transaction. A task without a `dedupKey` gets a random one. Rejects with a TypeError for an invalid
   * task, while the transaction can still roll back.
   */
  async enqueue<Payload>(transaction: Transaction, queue: string, task: NewTask<Payload>): Promise<void> {
    if (!isRecord(transaction))
      throw new TypeError('Pass the transaction as the first argument: enqueue(transaction, queue, task).');
    if ((task.dedupMode ?? 'keep') !== 'keep')
      throw new TypeError(
        'An outbox cannot replace or debounce, because it may send a task twice: leave "dedupMode" out.',
      );
    assertSerializableBody({ ...task, payload: task.payload }, true);
    const dedupKey = task.dedupKey ?? `outbox-${globalThis.crypto.randomUUID()}`;
    const keyed = {
      ...task,
      dedupKey,
      dedupWindowMs: Math.max(task.dedupWindowMs ?? 0, this.#dedupWindowMs),
    };
    const { error } = request.safeParse(JSON.parse(JSON.stringify({ queue, task: keyed })), {
      error: issueMessage,
    });
    if (error !== undefined) throw new TypeError(`Spool would refuse this task.\n${z.prettifyError(error)}`);
    await this.#table.insert(transaction, queue, keyed);
  }

  /** A relay that moves committed tasks to Spool. Any number of them may run at once. */
  relay(options: RelayOptions): OutboxRelay {
    return new OutboxRelay(this.#table, options);
  }

  /** The backlog, for a health check or a metric. */
  status(): Promise<OutboxStatus> {
    return this.#table.readStatus();
  }

  /** The first 100 tasks that Spool or a gateway refuses. Each holds back the later tasks of its thread. */
  refused(): Promise<RefusedTask[]> {
    return this.#table.readRefused();
  }

  /** Deletes a refused task by the id of its row, so that its thread moves on. */
  discard(id: string): Promise<void> {
    return this.#table.delete([id]);
  }
}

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

const failureDelays = { initialMs: 200, maxMs: 5_000 };

/**
 * Moves committed tasks from an outbox to Spool, and deletes their rows. Relays take no lock: each sends a row only
 * after Spool has the earlier rows of its thread, and the key of a row makes a second sending harmless.
 */
export class OutboxRelay {
  readonly #options: Required<RelayOptions>;
  readonly #stopping = new AbortController();
  readonly #sender: BatchSender;
  #running: Promise<void> | null = null;

  /** Throws a RangeError for an option out of range. */
  constructor(
    private readonly table: Pick<OutboxTable<unknown>, 'readDue' | 'markRefused' | 'delete'>,
    { client, pollMs = 200, refusedRetryMs = 30_000, logger = console }: RelayOptions,
  ) {
    this.#sender = new BatchSender(client, this.#stopping.signal);
    this.#options = {
      client,
      logger,
      pollMs: positiveDuration('pollMs', pollMs),
      refusedRetryMs: positiveDuration('refusedRetryMs', refusedRetryMs),
    };
  }

  /** Relays until {@link stop}, through outages of Spool and of the database. Throws an Error after a stop. */
  start(): void {
    if (this.#stopping.signal.aborted)
      throw new Error('This relay was stopped and cannot start again: create a new one.');
    this.#running ??= this.#run();
  }

  /** Aborts the request under way. The next relay sends its rows again. */
  async stop(): Promise<void> {
    this.#stopping.abort(new Error('The relay stops.'));
    await this.#running;
  }

  /** Relays the tasks that are committed now. Rejects when Spool or the database is unavailable. */
  async flush(): Promise<void> {
    // One time for the whole flush: it tries each refused task once, so they cannot crowd out the others.
    const startedAtMs = Date.now();
    for (;;) {
      const rows = await this.table.readDue(startedAtMs);
      const heldThreads = new Set<unknown>();
      const blocked: unknown[] = [];
      for (const batch of batchesOf(rows)) await this.#send(batch, heldThreads, blocked);
      if (blocked.length > 0) throw blocked[0];
      if (rows.length < pageRows) return;
    }
  }

  async #run(): Promise<void> {
    const { signal } = this.#stopping;
    const inContext = captureContext();
    for (let failures = 0; !signal.aborted;) {
      try {
        await inContext(() => this.flush());
        failures = 0;
        await wait(this.#options.pollMs, signal);
      } catch (error) {
        failures += 1;
        if (!signal.aborted)
          inContext(() =>
            this.#options.logger.error({ err: error }, 'The outbox relay failed, and tries again.'),
          );
        const retryAfterMs = boundedRetryAfterMs(error);
        await wait(jitteredDelayMs(failures, failureDelays, { random: Math.random(), retryAfterMs }), signal);
      }
    }
  }

  /** A batch is all or nothing, so the rows of a refused one are sent one by one. */
  async #send({ queue, rows: all }: Batch, heldThreads: Set<unknown>, blocked: unknown[]): Promise<void> {
    const { logger, refusedRetryMs } = this.#options;
    const rows = all.filter(({ task }) => !heldThreads.has(task.threadId));
    const [first] = rows;
    if (first === undefined) return;
    const rejection = await this.#sender.send(
      queue,
      rows.map(({ task }) => task),
    );
    if (rejection === null) return await this.table.delete(rows.map(({ id }) => id));
    const { error, concernsTasks } = rejection;
    if (rows.length > 1) {
      for (const row of rows) await this.#send({ queue, rows: [row] }, heldThreads, blocked);
      return;
    }
    if (typeof first.task.threadId === 'string') heldThreads.add(first.task.threadId);
    // The row is not the cause, so it is not marked. The other threads go on before the flush fails.
    if (!concernsTasks) return void blocked.push(error);
    const retryAtMs = Math.min(Math.ceil(Date.now() + refusedRetryMs), Number.MAX_SAFE_INTEGER);
    const reason = error instanceof SpoolProblem ? `${error.code}: ${error.detail}` : String(error);
    await this.table.markRefused(first.id, reason, retryAtMs);
    const refuser = mayBeFromGateway(error) ? 'A gateway' : 'Spool';
    logger.error({ err: error, outboxId: first.id, queue }, `${refuser} refuses a task of the outbox.`);
  }
}
