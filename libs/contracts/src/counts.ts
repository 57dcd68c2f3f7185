/** Writes counts for people, alike in the service, the console and the command line. */

/** A whole number with separators of thousands. */
export const formatCount = (count: number): string => count.toLocaleString('en');

/** A count with its noun, such as "1 task" or "1,200 tasks". */
export const counted = (count: number, noun: string, plural = `${noun}s`): string =>
  `${formatCount(count)} ${count === 1 ? noun : plural}`;
