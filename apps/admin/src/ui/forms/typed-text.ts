import { isObject } from '@spool/contracts';

/** The fields whose spaces are part of their content. */
const verbatimField = /password|payload|description/i;

/**
 * Trims each line that was typed into a form, because a pasted name often ends in a space that nobody sees. A line
 * with which the form was opened names something that exists, and stays exact.
 */
export const trimTyped = (value: unknown, initial: unknown): unknown => {
  if (typeof value === 'string') {
    const given = typeof initial === 'string' ? initial.split('\n') : [];
    return value
      .split('\n')
      .map((line) => (given.includes(line) ? line : line.trim()))
      .join('\n');
  }
  if (Array.isArray(value))
    return value.map((item, index) => trimTyped(item, Array.isArray(initial) ? initial[index] : undefined));
  if (!isObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, member]) => [
      name,
      verbatimField.test(name) ? member : trimTyped(member, isObject(initial) ? initial[name] : undefined),
    ]),
  );
};
