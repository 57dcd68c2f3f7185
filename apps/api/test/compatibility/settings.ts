/** The default and the range of each environment variable, as the table of settings states them. */
export type Settings = Readonly<Record<string, { readonly byDefault: string; readonly range: string }>>;

/** Reads the table of settings from Markdown. */
export const parseSettings = (markdown: string): Settings =>
  Object.fromEntries(
    markdown.split('\n').flatMap((line) => {
      const [, name = '', , byDefault = '', range = '', ...rest] = line
        .split('|')
        .map((cell) => cell.trim().replaceAll('`', ''));
      return /^[A-Z_]+$/.test(name) && rest.length === 1 ? [[name, { byDefault, range }]] : [];
    }),
  );

const boundsOf = (range: string): number[] | undefined => /(\d+) to (\d+)/.exec(range)?.slice(1).map(Number);

const choicesOf = (range: string): string[] | undefined =>
  /^[a-z-]+(, [a-z-]+)+$/.test(range) ? range.split(', ') : undefined;

const isWithin = (released: string, current: string): boolean => {
  const [min = -Infinity, max = Infinity] = boundsOf(released) ?? [];
  const [currentMin = -Infinity, currentMax = Infinity] = boundsOf(current) ?? [];
  const choices = choicesOf(current);
  const hasChoices =
    choices === undefined || choicesOf(released)?.every((choice) => choices.includes(choice));
  return currentMin <= min && max <= currentMax && hasChoices === true;
};

/** The removed settings, changed defaults and narrowed ranges. */
export const settingBreaks = (released: Settings, current: Settings): string[] =>
  Object.entries(released).flatMap(([name, { byDefault, range }]) => {
    const kept = current[name];
    if (kept === undefined) return [`${name} is removed`];
    if (kept.byDefault !== byDefault) return [`${name}: the default ${byDefault} became ${kept.byDefault}`];
    return isWithin(range, kept.range) ? [] : [`${name}: the range ${range} became ${kept.range}`];
  });
