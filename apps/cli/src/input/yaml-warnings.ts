/** Valid YAML that loses a part of what its writer may have meant as text. */
import { isMap, isScalar, visit, type Document } from 'yaml';

/** A comment usually has a space and words behind its `#`. */
const doubtfulComment = /^[ \t]*#(?:[^\s#]|\s*\d+\s*$)/;

/** The messages quote nothing, because the text may be a secret. */
export const findCutTexts = (document: Document, text: string): { offset: number; message: string }[] => {
  const found: { offset: number; message: string }[] = [];
  visit(document, {
    Scalar: (_, { type, value, source, range }) => {
      const offset = range?.[1] ?? 0;
      const isBareText = type === 'PLAIN' && (typeof value === 'string' || source === '');
      if (isBareText && doubtfulComment.test(text.slice(offset).split('\n', 1)[0] ?? ''))
        found.push({
          offset,
          message:
            'YAML reads the rest of this line as a comment, from the # on. If the # belongs to the value, put the whole value in quotes.',
        });
    },
    Pair: (_, { key, value }, parents) => {
      const map = parents.at(-1);
      if (value !== null || !isScalar(key) || !isMap(map) || map.flow !== true) return;
      // `{ a, b }` is a list of names.
      if (map.items.some((pair) => isScalar(pair.value)))
        found.push({
          offset: key.range?.[0] ?? 0,
          message:
            'A comma ends a value within { }, so YAML reads the text behind the comma as a key. If the comma belongs to the value, put the whole value in quotes.',
        });
    },
  });
  return found;
};

const thousands = /^[1-9]\d{0,2}\.000$/;

/** A setting that takes a number means a number, so there only a separator of thousands is in doubt. */
export const findNumberWarning = (value: number, source: string, isInPayload: boolean): string | null => {
  const read = `YAML reads ${source} as the number ${value}.`;
  if (!isInPayload) return thousands.test(source) ? `${read} Write thousands without a separator.` : null;
  return source === String(value) ? null : `${read} Quote it to keep it as text: '${source}'.`;
};
