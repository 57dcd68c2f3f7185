import type { Sql } from '../../database/pipelined-session.js';
import { type ChannelRecord, readMessage, rewriteMessage } from '../../store/alerts/alert-channels.js';
import { hasDeletedSince } from '../../store/retention/deleted-tasks.js';
import { findQueue } from '../../store/queues/queues.js';
import { hasErasedSince } from '../../store/monitoring/recent-attempts.js';
import { type AlertMessage, type MessageItem, withoutErrors } from './message.js';

/**
 * A safety margin for cached data: a message may quote a task that was deleted up to this long before the message was
 * composed.
 */
const lagMs = 15_000;

const mayQuoteDeleted = async (sql: Sql, name: string, writtenAtMs: number): Promise<boolean> => {
  const queue = await findQueue(sql, name);
  if (queue === null || queue.createdAtMs > writtenAtMs) return true;
  const sinceMs = writtenAtMs - lagMs;
  return (await hasDeletedSince(sql, queue.id, sinceMs)) || (await hasErasedSince(sql, queue.id, sinceMs));
};

/**
 * Removes the errors of deleted tasks from an unsent message (R8). The message does not record which task an error came
 * from, so if any task in a queue was deleted, all of that queue's errors are removed.
 */
export const dropUnsentErrors = async (sql: Sql, channel: ChannelRecord): Promise<void> => {
  const stored = await readMessage(sql, channel.name);
  if (stored === null) return;
  const message = JSON.parse(stored) as AlertMessage;
  const checked = async (item: MessageItem): Promise<MessageItem> =>
    (await mayQuoteDeleted(sql, item.queue, Date.parse(message.timestamp))) ? withoutErrors(item) : item;
  const began = await Promise.all(message.data.began.map(checked));
  const ended = await Promise.all(message.data.ended.map(checked));
  const changed = JSON.stringify({ ...message, data: { ...message.data, began, ended } });
  if (changed !== stored) rewriteMessage(sql, channel, changed);
};
