import { issueMessage, limits, newTask, queueName } from '@spool/contracts';
import { z } from 'zod';
import { serialize, standInOf } from '../json-text.js';
import { isRecord, sendableBody } from '../json.js';
import { warningsTo } from '../logger.js';
import type { NewTask } from '../tasks.js';
import { wholeNumber } from '../worker/options.js';
import type { OutboxDriver } from './drivers.js';
import { generateKey } from './generated-key.js';
import { hasShorterWindow, warnOfRaisedWindow } from './raised-window.js';
import { OutboxRelay, type RelayOptions } from './relay.js';
import { refusedTaskOf } from './rows.js';
import { OutboxTable, type BlockedThreads, type OutboxStatus, type RefusedTask } from './table.js';

/** The options of an outbox. */
export interface OutboxOptions {
  /** The name of the outbox table in your database. The default is `spool_outbox`. */
  readonly table?: string;
  /**
   * How long Spool remembers the `dedupKey` of each task, from one minute to 30 days. The default is 30 days, whatever
   * the queue's setting is. If a relay crashes and no relay runs again within this time, the last batch that it sent
   * can be enqueued twice.
   */
  readonly dedupWindowMs?: number;
}

const minDedupWindowMs = 60_000;
const request = z.object({ queue: queueName, task: newTask });

/**
 * Enqueues tasks as part of a transaction in your own database. A relay sends a task to Spool only if its
 * transaction has committed.
 *
 * @see `docs/guides/outbox.md`
 */
export class Outbox<Transaction> {
  readonly #table: OutboxTable<Transaction>;
  readonly #dedupWindowMs: number;

  /** Throws a RangeError for an option out of range. */
  constructor(
    driver: OutboxDriver<Transaction>,
    { table = 'spool_outbox', dedupWindowMs = limits.dedupWindowMs }: OutboxOptions = {},
  ) {
    this.#table = new OutboxTable(driver, table);
    this.#dedupWindowMs = wholeNumber(
      'dedupWindowMs',
      dedupWindowMs === Infinity ? limits.dedupWindowMs : dedupWindowMs,
      [minDedupWindowMs, limits.dedupWindowMs],
    );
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
   * Writes a task in a transaction. A task without a `dedupKey` gets a unique one. Rejects with a TypeError for an
   * invalid task, while the transaction can still roll back, and for a pool in place of the transaction.
   * If the task's `dedupWindowMs` is shorter than the outbox's
   * window, the outbox uses its own window and emits a process warning.
   *
   * To write a typed job, create the task with `await jobs.task({ type, payload })`, which validates the payload.
   */
  async enqueue<Payload>(transaction: Transaction, queue: string, task: NewTask<Payload>): Promise<void> {
    if (!isRecord(transaction))
      throw new TypeError('Pass the transaction as the first argument: enqueue(transaction, queue, task).');
    if ((task.dedupMode ?? 'keep') !== 'keep')
      throw new TypeError(
        'An outbox cannot replace or debounce, because it may send a task twice: leave "dedupMode" out.',
      );
    const sendable = sendableBody({ ...task, payload: task.payload }, true);
    const dedupKey = task.dedupKey ?? generateKey(Date.now());
    const keyed = {
      ...sendable,
      dedupKey,
      dedupWindowMs: Math.max(sendable.dedupWindowMs ?? 0, this.#dedupWindowMs),
    };
    const { error } = request.safeParse(standInOf(serialize({ queue, task: keyed })), {
      error: issueMessage,
    });
    if (error !== undefined) throw new TypeError(`Spool would refuse this task.\n${z.prettifyError(error)}`);
    if (hasShorterWindow(task, this.#dedupWindowMs))
      warnOfRaisedWindow(warningsTo(undefined), queue, this.#dedupWindowMs);
    await this.#table.insert(transaction, queue, keyed);
  }

  /** Creates a relay, which moves committed tasks to Spool. Any number of relays may run at once. */
  relay(options: RelayOptions): OutboxRelay {
    return new OutboxRelay(this.#table, options, this.#dedupWindowMs);
  }

  /** The backlog, for a health check or a metric. */
  status(): Promise<OutboxStatus> {
    return this.#table.readStatus();
  }

  /**
   * Reports the threads that are blocked because one of their outbox rows was refused, for a health check or a metric.
   * The query reads only the refused rows.
   */
  blocked(): Promise<BlockedThreads> {
    return this.#table.readBlocked();
  }

  /** Lists up to 100 refused rows, starting after `afterId`. A refused row blocks the later tasks of its thread. */
  async refused({ afterId }: { readonly afterId?: string } = {}): Promise<RefusedTask[]> {
    return (await this.#table.readRefused(afterId)).map(refusedTaskOf);
  }

  /** Deletes a refused task by the id of its row, so that its thread moves on. */
  discard(id: string): Promise<void> {
    return this.#table.delete([id]);
  }
}
