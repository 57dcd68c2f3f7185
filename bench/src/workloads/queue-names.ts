/** Letters, digits and `_` only, so that each can also name a virtual object of Restate. */
export const queueNames = (count: number): string[] =>
  Array.from({ length: count }, (_, index) => `queue_${index + 1}_of_${count}`);

export const countText = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;
