import { readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('..', import.meta.url));
export const pagesFolder = path.join(root, 'site/dist/pages');
export const htmlFolder = path.join(root, 'site/dist/html');
/** The groups of generated pages, which `collectPages` writes for the sidebar. */
export const generatedContentsFile = 'site/dist/generated-contents.json';

/** @param {string} file a path in the repository */
export const read = (file) => readFileSync(path.join(root, file), 'utf8');

/** @param {string} file a path in the repository */
export const pageOf = (file) =>
  file.endsWith('.md') ? file.replace(/README\.md$/, 'index.md') : `source/${file.replaceAll('.', '-')}.md`;

const index = read('docs/README.md');

/** The index defines each of its links at its end, with a description as the link's title. */
const pagesByName = new Map(
  [...index.matchAll(/^\[(.+?)\]: (\S+) ['"](.+)['"]$/gm)].map(
    ([, text = '', file = '', description = '']) => [
      text,
      { text, link: `/${pageOf(path.join('docs', file))}`, description },
    ],
  ),
);

/** The groups of pages that the manual's index lists, one on each line. */
export const contents = [...index.matchAll(/^- \*\*(.+?):\*\* (.+)/gm)].map(([, text = '', links = '']) => ({
  text,
  items: [...links.matchAll(/\[(.+?)\]/g)].flatMap(([, name = '']) => pagesByName.get(name) ?? []),
}));
