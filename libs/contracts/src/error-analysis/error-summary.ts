const pageStart =
  /^\s*(?:<\?xml[^>]*>\s*)?<(?:!doctype\s+html|!--|html[\s>]|head[\s>]|title[\s>]|body[\s>])/i;
const characters: Readonly<Record<string, string>> = {
  amp: '&',
  lt: '<',
  gt: '>',
  quot: '"',
  apos: "'",
  nbsp: ' ',
  ndash: '–',
  mdash: '—',
  middot: '·',
};
const lastCodePoint = 0x10_ffff;

/** An unknown name stays as it is written, and so does the number of a control character or of half a character. */
const characterOf = (reference: string, name: string): string => {
  if (!name.startsWith('#')) return Object.hasOwn(characters, name) ? (characters[name] ?? '') : reference;
  const code = Number(name.replace(/^#x/i, '0x').replace('#', ''));
  const character = code <= lastCodePoint ? String.fromCodePoint(code) : '\0';
  return /[\p{Cc}\p{Cs}]/u.test(character) ? reference : character;
};

/** Markup without its tags, as one line. */
export const plainTextOf = (markup: string): string =>
  markup
    .replaceAll(/<[^<>]*>/g, ' ')
    .replaceAll(/&(#\d+|#x[\da-f]+|[a-z]+);/gi, characterOf)
    .replaceAll(/\s+/g, ' ')
    .trim();

/** The text of the first such element. A page that was truncated may end within it. */
const textOf = (page: string, element: 'title' | 'h1'): string => {
  const [, rest = ''] = page.split(new RegExp(`<${element}(?:\\s[^<>]*)?>`, 'i'), 2);
  const [content = ''] = rest.split(new RegExp(`</${element}`, 'i'), 1);
  return plainTextOf(content);
};

/** Whether the message of an error is an HTML page, as proxies send them. */
export const isHtmlPage = (message: string): boolean => pageStart.test(message);

/** The message of an error for a list: the title or heading of an HTML page, and any other message as it is. */
export const errorSummary = (message: string): string =>
  isHtmlPage(message) ? textOf(message, 'title') || textOf(message, 'h1') || 'An HTML page' : message;
