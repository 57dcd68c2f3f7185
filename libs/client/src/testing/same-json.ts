import { isObject, replaceNumbers, withComparableNumbers } from '@spool/contracts';

const withSortedKeys = (_name: string, value: unknown): unknown =>
  isObject(value)
    ? Object.fromEntries(Object.entries(value).sort(([left], [right]) => (left < right ? -1 : 1)))
    : value;

const canonicalText = (json: string): string => {
  // Parsing would round long numbers, so every number is rewritten as `[0,"digits"]`. A plain `"digits"` would make the
  // number equal to a string with the same digits.
  const quoted = replaceNumbers(withComparableNumbers(json), (number) => `[0,"${number}"]`);
  return JSON.stringify(JSON.parse(quoted), withSortedKeys);
};

/** Whether two JSON texts have the same value, whatever the order of their keys is (R9). */
export const isSameJson = (left: string, right: string): boolean =>
  left === right || canonicalText(left) === canonicalText(right);
