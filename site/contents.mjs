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

/** The groups of pages that the manual's index lists. */
export const contents = read('docs/README.md')
  .split(/^## /m)
  .slice(1)
  .map((group) => ({
    text: group.slice(0, group.indexOf('\n')),
    items: [...group.matchAll(/^(?:-|\d+\.) \[(.+?)\]\((.+?)\): (.+)/gm)].map(
      ([, text = '', file = '', description = '']) => ({
        text,
        link: `/${pageOf(path.join('docs', file))}`,
        description,
      }),
    ),
  }));
