import { JsonText } from '@spool/client';
import type { TaskDetail } from '@spool/contracts';

const shellQuoted = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

/** Formats the call that enqueues a task with the same payload, type and thread, for a shell. */
export const formatCurl = (
  { queue, payload, type, threadId }: Pick<TaskDetail, 'queue' | 'payload' | 'type' | 'threadId'>,
  url: string,
): string => {
  const body = JsonText.from({
    payload,
    ...(type === null ? {} : { type }),
    ...(threadId === null ? {} : { threadId }),
  });
  return [
    `curl -X POST ${shellQuoted(`${url}/v1/queues/${encodeURIComponent(queue)}/tasks`)}`,
    `-H "Authorization: Bearer $SPOOL_API_KEY" -H 'Content-Type: application/json'`,
    ...(JSON.stringify(body) === body.text ? [] : [`-H 'Spool-Numbers: exact'`]),
    `-d ${shellQuoted(body.text)}`,
  ].join(' \\\n  ');
};
