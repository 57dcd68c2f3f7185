/** The warning that a restart runs after later tasks of its threads. The console and the command line share it. */
import { counted } from './counts.js';
import { limits } from './limits.js';
import type { OperationPreview, PreviewedThread } from './operation-preview.js';
import type { OperationAction } from './operation.js';

const maxNamedThreads = 5;

/** The page of a preview to ask for. A restart needs many threads, because only listed threads have `ranPast`. */
export const previewPageOf = (action: OperationAction) => ({
  limit: action === 'restart' ? limits.listItems : 1,
});

const describeThreads = (
  threads: readonly PreviewedThread[],
  state: string,
  countOf: (thread: PreviewedThread) => number,
): string[] => {
  const found = threads.filter((thread) => countOf(thread) > 0);
  if (found.length === 0) return [];
  const named = found.slice(0, maxNamedThreads).map((thread) => `${countOf(thread)} in ${thread.threadId}`);
  if (found.length > named.length) named.push('…');
  return [`In ${counted(found.length, 'thread')}, later tasks ${state} (${named.join(', ')}).`];
};

/** Says in which threads a restart would run after later tasks, and what was not searched. Null if all is in order. */
export const describeRanPast = (preview: OperationPreview): string | null => {
  const { action, threads, threadCount, lookedBackTo } = preview;
  if (action !== 'restart') return null;
  const sentences = [
    ...describeThreads(threads.items, 'have already completed', ({ ranPast }) => ranPast),
    ...describeThreads(threads.items, 'are waiting or running', ({ laterAhead = 0 }) => laterAhead),
  ];
  if (sentences.length > 0)
    sentences.push('The restarted tasks would run after them, and could overwrite newer data.');
  if (threads.nextCursor !== null)
    sentences.push(
      `Only the first ${threads.items.length} of ${threadCount} threads were searched for later tasks.`,
    );
  if (lookedBackTo !== null)
    sentences.push(`Later tasks that completed before ${lookedBackTo} were not searched for.`);
  return sentences.length === 0 ? null : sentences.join(' ');
};
