import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { routeGroups } from '../../tools/manual/route-groups.ts';
import { htmlFolder, read } from '../contents.mjs';

/** @type {[string, string][]} A name, and the generated page on which the search must find it. */
export const names = [
  ['WorkerOptions', 'library-apis/typescript'],
  ['mergeEnqueues', 'library-apis/typescript'],
  ['SpoolHealthIndicator', 'library-apis/typescript'],
  ['SpoolWorkerCustomizer', 'library-apis/java'],
  ['AsyncFakeClient', 'library-apis/python'],
  ['ssl_context', 'library-apis/python'],
  ['GET /v1/joins', 'routes/joins'],
];

const java = 'src/main/java/dev/spool';
/** @type {[string, string, string][]} A page below `api`, its source, and the declaration whose comment the page shows. */
const comments = [
  [
    'typescript/classes/_spool_client.SpoolClient',
    'libs/client/src/spool-client.ts',
    'export class SpoolClient',
  ],
  ['typescript/interfaces/_spool_client.NewTask', 'libs/client/src/tasks.ts', 'export type NewTask<'],
  ['typescript/functions/_spool_nestjs.Processor', 'libs/nestjs/src/decorators.ts', 'export const Processor'],
  [
    'java/dev/spool/client/SpoolClient',
    `sdks/java/spool-client/${java}/client/SpoolClient.java`,
    'class SpoolClient',
  ],
  [
    'java/dev/spool/spring/SpoolWorkerCustomizer',
    `sdks/java/spool-spring-boot-starter/${java}/spring/SpoolWorkerCustomizer.java`,
    'interface SpoolWorkerCustomizer',
  ],
  ['python/spool', 'sdks/python/src/spool/_worker.py', 'class Worker:'],
  ['python/spool/django/testing', 'sdks/python/src/spool/django/testing.py', 'def fake_spool('],
];

/** A tag that loads something, an import of a script or a style, or a picture or font of a style. */
const foreignResource =
  /(?:<(?:script|link|img|iframe|source|use)\b[^>]*\b(?:src|srcset|href)=|\bimport\b[^;\n"']{0,80}|\burl\()\s*["']?(?:https?:)?\/\/[\w.-]+/g;

const built = (/** @type {string} */ file) => readFileSync(path.join(htmlFolder, file), 'utf8');

/** Only the words, so that a text is the same with and without its markup. */
const wordsOf = (/** @type {string} */ text) =>
  text.replaceAll(/<[^>]*>|&#?\w+;|\{@\w+/g, '').replaceAll(/[^a-z]/gi, '');

/** The first line of a declaration's doc comment. @param {string} file @param {string} declaration */
function commentOf(file, declaration) {
  const source = read(file);
  const at = source.indexOf(declaration);
  assert.notEqual(at, -1, `${file} has no "${declaration}".`);
  const start = file.endsWith('.py') ? source.indexOf('"""', at) : source.lastIndexOf('/**', at);
  return /\w.*/.exec(source.slice(start))?.[0] ?? '';
}

/** @param {string} page @param {string} text */
function assertShown(page, text) {
  assert.ok(wordsOf(text).length > 15, `"${text}" is too short to prove anything.`);
  assert.ok(wordsOf(built(`${page}.html`)).includes(wordsOf(text)), `${page} lacks "${text}".`);
}

/** @param {import('./browser.mjs').Check} check */
export async function checkGeneratedPages(check) {
  for (const [page, file, declaration] of comments)
    await check(`shows a doc comment on ${page}`, () =>
      assertShown(`api/${page}`, commentOf(file, declaration)),
    );
  await check('shows the members of computed types', () => {
    assert.match(built('api/typescript/interfaces/_spool_client.NewTask.html'), /id="threadid"/);
    assert.match(built('api/typescript/interfaces/_spool_client.WorkerOptions.html'), /id="concurrency"/);
  });
  await check('shows what a Python class inherits from a private class', () =>
    assert.match(built('api/python/spool.html'), /id="Task\.thread_id"/),
  );
  await check('shows the summary of every route', () => {
    for (const { slug, routes } of routeGroups) {
      const words = wordsOf(built(`docs/reference/routes/${slug}.html`));
      for (const [, { summary }] of routes) assert.ok(words.includes(wordsOf(summary)), summary);
    }
  });
  await check('recognises what is loaded from another host', () => {
    const loads = ['<script src="https://a.example/a.js">', '@import "//a.example"', 'url(http://a.example)'];
    for (const text of loads) assert.ok(text.match(foreignResource), text);
    assert.equal('<a href="https://a.example">'.match(foreignResource), null);
  });
  await check('loads nothing from another host', () => {
    const files = readdirSync(htmlFolder, { recursive: true, encoding: 'utf8' }).filter((file) =>
      /\.(html|css)$|^api\/.*\.js$/.test(file),
    );
    assert.deepEqual(
      files.flatMap(
        (file) =>
          built(file)
            .match(foreignResource)
            ?.map((text) => `${file}: ${text}`) ?? [],
      ),
      [],
    );
  });
}
