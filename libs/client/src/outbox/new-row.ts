/** Turns a task into a row of the outbox. The writers of all languages follow docs/reference/outbox-table.md. */
import { issueMessage, newTask, queueName } from '@spool/contracts';
import { z } from 'zod';
import { serialize, standInOf } from '../json-text.js';
import { isRecord, sendableBody } from '../json.js';
import type { NewTask } from '../tasks.js';
import { generateKey } from './generated-key.js';
import type { NewRow } from './table.js';

const request = z.object({ queue: queueName, task: newTask });

/** Finds what the outbox refuses, although the schema of a row accepts it. */
const findIssue = (task: NewTask): string | null => {
  const mode = task.dedupMode ?? 'keep';
  if (mode !== 'replace' && mode !== 'debounce') return null;
  if ((task.dedupKey ?? null) === null) return '"dedupMode" needs a "dedupKey".';
  if (task.dedupWindowMs === 0) return `"${mode}" needs a "dedupWindowMs" above 0.`;
  return (task.threadId ?? null) === null
    ? `In an outbox, "${mode}" needs a "threadId", because only a thread keeps rows in order.`
    : null;
};

/**
 * Gives the row a new identity, also if the task comes from a refused row and still has the old one. Without a key of
 * the user, the `dedupKey` serves as the identity, so that Spool stores only one key.
 */
const withIdentity = (task: NewTask, windowMs: number) => {
  const key = generateKey(Date.now());
  if ((task.dedupKey ?? null) !== null) return { ...task, outboxKey: key, outboxWindowMs: windowMs };
  const dedupWindowMs = Math.max(task.dedupWindowMs ?? 0, windowMs);
  return { ...task, dedupKey: key, dedupWindowMs, outboxKey: undefined, outboxWindowMs: undefined };
};

/**
 * Fixes the expiry of a task that is due at once. Spool would count its `ttlMs` from when a relay sends the row. An
 * invalid expiry stays as it is, for the schema to refuse.
 */
const withExpiry = (task: NewTask, nowMs: number): NewTask => {
  const { ttlMs, expiresAt, scheduledAt, delayMs } = task;
  const { data: lifeMs } = newTask.shape.ttlMs.safeParse(ttlMs);
  const isDue = (delayMs ?? 0) === 0 && new Date(scheduledAt ?? nowMs).getTime() <= nowMs;
  if (lifeMs === undefined || (expiresAt ?? null) !== null || !isDue) return task;
  return { ...task, ttlMs: undefined, expiresAt: new Date(nowMs + lifeMs) };
};

/** How an outbox writes its rows. */
export interface RowTerms {
  /** How long Spool remembers the row. */
  readonly windowMs: number;
  /** Whether the row waits for a relay. */
  readonly isRelayed: boolean;
}

/**
 * Validates a task, and returns its row.
 *
 * @param index The task's place in a batch, which an error names.
 */
export const newRowOf = (
  queue: string,
  task: NewTask,
  { windowMs, isRelayed }: RowTerms,
  index?: number,
): NewRow => {
  const refusal = (reason: string) =>
    new TypeError(
      `Spool would refuse ${index === undefined ? 'this task' : `the task at index ${index}`}.\n${reason}`,
    );
  const issue = isRecord(task) ? findIssue(task) : 'A task is an object with a "payload".';
  if (issue !== null) throw refusal(issue);
  const path = index === undefined ? '' : `/tasks/${index}`;
  const sendable = sendableBody({ ...task, payload: task.payload }, true, path);
  const stored = withIdentity(isRelayed ? withExpiry(sendable, Date.now()) : sendable, windowMs);
  const written = serialize(stored);
  const { error } = request.safeParse({ queue, task: standInOf(written) }, { error: issueMessage });
  if (error !== undefined) throw refusal(z.prettifyError(error));
  return { queue, threadId: stored.threadId ?? null, text: written.text };
};
