/** @type {(head: string[], rows: string[][]) => string} */
export const markdownTable = (head, rows) =>
  [head, head.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');

/** @type {(value: unknown) => string} */
export const code = (value) =>
  `\`${typeof value === 'string' && value !== '' ? value : JSON.stringify(value)}\``;

/** @type {(words: string[]) => string} */
export const listOf = (words) => new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(words);
