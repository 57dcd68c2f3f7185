/** Valid YAML that loses a part of what its writer may have meant as text. */
import { isScalar, visit, type Document } from 'yaml';

/** A comment usually has a space and words behind its `#`. */
const doubtfulComment = /[ \t]*#(?:[^\s#]|[^\S\n]*\d+[^\S\n]*(?![^\n]))/y;

/** The messages quote nothing, because the text may be a secret. */
export const findCutTexts = (document: Document, text: string): { offset: number; message: string }[] => {
  const found: { offset: number; message: string }[] = [];
  visit(document, {
    Scalar: (_, { type, value, source, range }) => {
      const offset = range?.[1] ?? 0;
      const isBareText = type === 'PLAIN' && (typeof value === 'string' || source === '');
      doubtfulComment.lastIndex = offset;
      if (isBareText && doubtfulComment.test(text))
        found.push({
          offset,
          message:
            'YAML reads the rest of this line as a comment, from the # on. If the # belongs to the value, put the whole value in quotes.',
        });
    },
    Map: (_, { flow, items }) => {
      // `{ a, b }` is a list of names.
      if (flow !== true || !items.some(({ value }) => isScalar(value))) return;
      for (const { key, value } of items)
        if (value === null && isScalar(key))
          found.push({
            offset: key.range?.[0] ?? 0,
            message:
              'A comma ends a value within { }, so YAML reads the text behind the comma as a key. If the comma belongs to the value, put the whole value in quotes.',
          });
    },
  });
  return found.sort((left, right) => left.offset - right.offset);
};

const thousands = /^[1-9]\d{0,2}\.000$/;

/** A setting that takes a number means a number, so there only a separator of thousands is in doubt. */
export const findNumberWarning = (value: number, source: string, isInPayload: boolean): string | null => {
  const read = `YAML reads ${source} as the number ${value}.`;
  if (!isInPayload) return thousands.test(source) ? `${read} Write thousands without a separator.` : null;
  return source === String(value) ? null : `${read} Quote it to keep it as text: '${source}'.`;
};
