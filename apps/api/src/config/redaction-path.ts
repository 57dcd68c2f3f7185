/** One step of a redaction path: a named JSON property, any one property or array element, or any number of levels. */
export type PathStep = { readonly name: string } | 'any' | 'any-depth';

const form = /^(?:\/(?:[^~/]|~[01])*)+$/;

const stepOf = (segment: string): PathStep => {
  if (segment === '*') return 'any';
  if (segment === '**') return 'any-depth';
  return { name: segment.replaceAll('~1', '/').replaceAll('~0', '~') };
};

/**
 * Parses a path such as `/card/number`, and returns null if it is invalid. A path is a JSON Pointer in which `*` stands
 * for any one member or element, and `**` for any number of levels. The last step names the redacted value, so it
 * cannot be `**`.
 */
export const parseRedactionPath = (text: string): readonly PathStep[] | null => {
  if (!form.test(text)) return null;
  const steps = text.slice(1).split('/').map(stepOf);
  return steps.at(-1) === 'any-depth' ? null : steps;
};

export const isRedactionPath = (text: string): boolean => parseRedactionPath(text) !== null;
