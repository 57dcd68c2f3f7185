import { spawnSync } from 'node:child_process';
import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { build } from 'vitepress';
import { collectPages } from '../collect.mjs';
import { contents, htmlFolder, root } from '../contents.mjs';
import { keywords } from '../search/keywords.mjs';
import ranking from '../search/ranking.mjs';
import { checkInBrowser } from './browser.mjs';
import { checkGeneratedPages, names } from './generated-pages.mjs';
import { questions } from './questions.mjs';

let passed = 0;
let failed = 0;

/** @param {string} title @param {() => unknown} action */
async function check(title, action) {
  try {
    await action();
    passed += 1;
  } catch (error) {
    failed += 1;
    console.log(`FAILED: ${title}\n${String(error)}`);
  }
}

/** @param {string} program @param {string[]} options */
const run = (program, ...options) =>
  assert.equal(
    spawnSync(path.join(root, 'node_modules/.bin', program), options, { stdio: 'inherit' }).status,
    0,
  );

/** @param {string} folder @param {RegExp} pattern */
const filesIn = (folder, pattern) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => pattern.test(file));

/** The anchor of a Java constructor is `<init>`. */
const idOf = (/** @type {string} */ hash) => decodeURI(hash.slice(1)).replace('<init>', '&lt;init&gt;');

/** VitePress itself checks neither anchors nor the sidebar. */
function findDeadLinks() {
  const pages = new Map(
    filesIn(htmlFolder, /\.html$/).map((file) => [
      `/${file}`,
      readFileSync(path.join(htmlFolder, file), 'utf8'),
    ]),
  );
  // The links within a library's reference are the work of its tool.
  const ownPages = [...pages].filter(([page]) => !page.startsWith('/api/'));
  return ownPages.flatMap(([page, html]) =>
    [...html.matchAll(/<a [^>]*href="([^":]+)"/g)].flatMap(([, link = '']) => {
      const { pathname, hash } = new URL(link, `file://${page}`);
      const target = pages.get(pathname.replace(/\/$/, '/index.html'));
      return target?.includes(hash && `id="${idOf(hash)}"`) ? [] : [`${page}: ${link}`];
    }),
  );
}

async function checkSearch() {
  const [file = ''] = filesIn(htmlFolder, /localSearchIndexroot/);
  const { default: json } = await import(path.join(htmlFolder, file));
  const index = ranking.loadJSON(json);
  await check('leaves the decision records out of the search', () =>
    assert.ok(!json.includes('"/docs/adr/')),
  );
  for (const [name, page] of names)
    await check(`finds ${name} in ${page}`, () => {
      const hits = index.search(name).slice(0, 16);
      assert.match(hits.map(({ id }) => String(id)).join(' '), new RegExp(`/${page}(\\.html)?#`));
    });
  for (const [question, ...pages] of questions)
    await check(`answers "${question}"`, () => {
      const hits = index
        .search(question)
        .slice(0, 3)
        .map(({ id }) => String(id));
      assert.match(hits.join(' '), new RegExp(`/(${pages.join('|')})(\\.html)?#`));
    });
}

await check('has correct types', () => run('tsc', '-p', '.'));
await check('passes the linter', () => run('oxlint', '-c', 'oxlint.ts'));
await check('has keywords only for pages that exist', () =>
  assert.deepEqual(
    Object.keys(keywords).filter((file) => !existsSync(path.join(root, file))),
    [],
  ),
);
await check('lists every page in docs/README.md', () => {
  const listed = new Set(contents.flatMap(({ items }) => items.map(({ link }) => link)));
  const pages = filesIn(path.join(root, 'docs'), /^(?!adr\/|README).*\.md$/);
  assert.deepEqual(
    pages.filter((page) => !listed.has(`/docs/${page}`)),
    [],
  );
});
await check('builds', async () => {
  const leftOut = await collectPages();
  await check('has the reference of every language', () => assert.deepEqual(leftOut, []));
  await build();
  await checkGeneratedPages(check);
  await check('has no dead link', () => assert.deepEqual(findDeadLinks(), []));
  await checkSearch();
  await checkInBrowser(check);
});
console.log(`\n${passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
