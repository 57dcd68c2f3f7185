import { isObject, followUp, issueMessage, limits, utf8Bytes } from '@spool/contracts';
import { z } from 'zod';
import { isRecord, sendableBody } from '../json.js';
import { JsonText, serialize, standInOf } from '../json-text.js';
import type { FollowUp } from '../tasks.js';

/**
 * The maximum total size of a task's follow-ups. They share one item of a request with the task's result, so the limit
 * leaves space for the result.
 */
const maxBytes = limits.itemBodyBytes - 2 * limits.resultBytes;
const maxValues = Math.floor((limits.payloadBytes - limits.resultBytes) / 2);

const countValues = (value: unknown): number =>
  isRecord(value) ? Object.values(value).reduce<number>((sum, one) => sum + countValues(one), 1) : 1;

/** A follow-up as it is sent. */
export interface StoredFollowUp {
  readonly task: FollowUp;
  readonly bytes: number;
  readonly values: number;
}

/**
 * Copies and validates a follow-up. Sending a copy keeps the handler from making it invalid later, which would fail a
 * request that other tasks share.
 */
const storedFollowUpOf = (given: unknown): StoredFollowUp => {
  if (!isObject(given) || given instanceof Promise)
    throw new TypeError('A follow-up is one task, such as { type, payload }.');
  const members = { ...given, payload: given['payload'] };
  const sendable = sendableBody(members, true);
  // If `sendableBody` changed nothing, serialise the original object. Its class may have a `toJSON` method, which the
  // copy in `members` lacks.
  const serialized = serialize(sendable === members ? given : sendable);
  const { text, isExact } = serialized;
  const checked = standInOf(serialized);
  const { error } = followUp.safeParse(checked, { error: issueMessage });
  if (error !== undefined)
    throw new TypeError(`Spool would refuse this follow-up.\n${z.prettifyError(error)}`);
  const task = (isExact ? new JsonText(text).parseExact() : checked) as FollowUp;
  return { task, bytes: utf8Bytes(text) + 1, values: countValues(checked) };
};

/** Collects the follow-ups that a handler adds during one run. */
export class FollowUps {
  readonly #all: StoredFollowUp[] = [];
  #bytes = 0;
  #values = 0;
  #isClosed = false;

  constructor(private readonly taskId: string) {}

  get count(): number {
    return this.#all.length;
  }

  /** Validates and adds a follow-up. Returns the copy that will be sent. */
  add(given: unknown): FollowUp {
    if (this.#isClosed)
      throw new Error(
        `The handler of task ${this.taskId} has ended: call followUp before the handler returns, and await the work that calls it.`,
      );
    const stored = storedFollowUpOf(given);
    if (this.#all.length === limits.followUps)
      throw new RangeError(
        `A task has at most ${limits.followUps} follow-ups: let one of them enqueue the rest.`,
      );
    const [bytes, values] = [this.#bytes + stored.bytes, this.#values + stored.values];
    if (bytes > maxBytes)
      throw new RangeError(
        `The follow-ups of a task have at most ${maxBytes} bytes: store their data elsewhere and send references.`,
      );
    if (values > maxValues)
      throw new RangeError(
        `The follow-ups of a task have at most ${maxValues} JSON values: store their data elsewhere and send references.`,
      );
    this.#all.push(stored);
    [this.#bytes, this.#values] = [bytes, values];
    return stored.task;
  }

  /** Drops all but the first `count`. */
  truncate(count: number): void {
    for (const { bytes, values } of this.#all.splice(count)) {
      this.#bytes -= bytes;
      this.#values -= values;
    }
  }

  /** Returns the collected follow-ups. Any later `add` throws. */
  close(): readonly StoredFollowUp[] {
    this.#isClosed = true;
    return this.#all.splice(0);
  }
}
