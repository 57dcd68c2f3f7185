import path from 'node:path';
import { defineConfig } from 'vitepress';
import {
  contents,
  generatedContentsFile,
  htmlFolder,
  pageOf,
  pagesFolder,
  read,
  root,
} from '../contents.mjs';
import { keywords } from '../search/keywords.mjs';
import { fields } from '../search/ranking.mjs';
import { processTerm, tokenize } from '../search/words.mjs';

const unsearched = /^(docs\/adr\/|source\/|docs\/index\.md)/;
const addressOf = (/** @type {string} */ link) => link.replace(/(index)?\.md$/, '');
/** The fields that describe a whole page, by the page's address. */
const pageFields = new Map([
  [
    'description',
    new Map(
      contents.flatMap(({ items }) => items).map(({ link, description }) => [addressOf(link), description]),
    ),
  ],
  [
    'keywords',
    new Map(Object.entries(keywords).map(([file, words]) => [addressOf(`/${pageOf(file)}`), words])),
  ],
]);

const generatedContents = /** @type {import('vitepress').DefaultTheme.SidebarItem[]} */ (
  JSON.parse(read(generatedContentsFile))
);
const sidebar = contents.flatMap((group) => [
  group,
  ...(group.text === 'Generated from the code' ? generatedContents : []),
]);

const indexOptions = {
  fields,
  tokenize,
  processTerm,
  /** The first section of a page also gets the fields of the page. */
  extractField: (/** @type {Record<string, string>} */ section, /** @type {string} */ field) =>
    (pageFields.has(field) && section['titles']?.length === 0
      ? pageFields.get(field)?.get(section['id']?.replace(/(\.html)?#.*/, '') ?? '')
      : section[field]) ?? '',
};

export default defineConfig({
  title: 'Spool',
  description: 'The manual of Spool, a task queue for work that must not overlap.',
  srcDir: pagesFolder,
  outDir: htmlFolder,
  cacheDir: 'dist/cache',
  ignoreDeadLinks: 'localhostLinks',
  markdown: {
    // The pages are written for GitHub: they use its anchors, and braces are text.
    anchor: {
      slugify: (heading) =>
        heading
          .toLowerCase()
          .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
          .replaceAll(' ', '-'),
    },
    attrs: { disable: true },
    config(markdown) {
      markdown.renderer.rules.code_inline = (tokens, at) =>
        `<code v-pre>${markdown.utils.escapeHtml(tokens[at]?.content ?? '')}</code>`;
    },
  },
  themeConfig: {
    nav: [{ text: 'All pages', link: '/docs/' }],
    sidebar: sidebar.map((group) => ({ collapsed: false, ...group })),
    outline: [2, 3],
    search: {
      provider: 'local',
      options: {
        miniSearch: { options: indexOptions },
        _render: (text, page, markdown) =>
          unsearched.test(page.relativePath) ? '' : markdown.render(text, page),
      },
    },
  },
  vite: {
    // The search index is one large file, which loads only when the search opens.
    build: { chunkSizeWarningLimit: 2500 },
    plugins: [
      {
        // VitePress sends search options to the browser as text, so they cannot import a stemmer or reorder hits.
        name: 'search-ranking',
        enforce: 'pre',
        resolveId: (id, importer) =>
          id === 'minisearch' && importer?.includes('VPLocalSearchBox')
            ? path.join(root, 'site/search/ranking.mjs')
            : null,
      },
    ],
  },
});
