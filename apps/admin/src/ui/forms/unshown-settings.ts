import { isObject } from '@spool/contracts';

/**
 * Saving a form replaces a whole configuration. This adds the stored settings for which `fields` has no member, at any
 * depth, so that they are not reset.
 */
export const keepUnshown = <Edited extends object>(
  edited: Edited,
  stored: object,
  fields: object,
): Edited => {
  const kept = Object.entries(stored).flatMap(([name, value]: [string, unknown]): [string, unknown][] => {
    if (!(name in fields)) return [[name, value]];
    const part: unknown = Reflect.get(edited, name);
    const partFields: unknown = Reflect.get(fields, name);
    return isObject(part) && isObject(value) && isObject(partFields)
      ? [[name, keepUnshown(part, value, partFields)]]
      : [];
  });
  return { ...edited, ...Object.fromEntries(kept) };
};
