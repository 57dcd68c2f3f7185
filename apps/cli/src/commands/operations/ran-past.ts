import { counted, limits, type OperationAction, type OperationPreview } from '@spool/contracts';

const maxNamedThreads = 5;

/** The page of a preview to ask for. A restart needs many threads, because only listed threads have `ranPast`. */
export const previewPageOf = (action: OperationAction) => ({
  limit: action === 'restart' ? limits.listItems : 1,
});

/** Says in which threads a restart would run after later tasks, and what was not searched. Null if all is in order. */
export const describeRanPast = (preview: OperationPreview): string | null => {
  const { action, threads, threadCount, lookedBackTo } = preview;
  if (action !== 'restart') return null;
  const overtaken = threads.items.filter(({ ranPast }) => ranPast > 0);
  const named = overtaken
    .slice(0, maxNamedThreads)
    .map(({ threadId, ranPast }) => `${ranPast} in ${threadId}`);
  if (overtaken.length > named.length) named.push('…');
  const sentences: string[] = [];
  if (overtaken.length > 0)
    sentences.push(
      `In ${counted(overtaken.length, 'thread')}, later tasks have already completed (${named.join(', ')}).`,
      'The restarted tasks would run after them, and could overwrite newer data.',
    );
  if (threads.nextCursor !== null)
    sentences.push(
      `Only the first ${threads.items.length} of ${threadCount} threads were searched for later tasks that have completed.`,
    );
  if (lookedBackTo !== null)
    sentences.push(`Later tasks that completed before ${lookedBackTo} were not searched for.`);
  return sentences.length === 0 ? null : sentences.join(' ');
};
