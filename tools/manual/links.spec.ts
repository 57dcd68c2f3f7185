import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from '@jest/globals';

const root = fileURLToPath(new URL('../..', import.meta.url));
const read = (page: string): string => readFileSync(path.join(root, page), 'utf8');
const generated = /^(node_modules|dist|coverage|__pycache__|\.(?!github$).*)$/;

/** What users get: its messages, alerts and doc comments name pages of the manual. */
const sourceFolders = [
  'apps/admin/src',
  'apps/api/src',
  'apps/cli/src',
  'docker',
  'libs/client/src',
  'libs/contracts/src',
  'libs/nestjs/src',
  'sdks/java/spool-client/src/main',
  'sdks/java/spool-spring-boot-starter/src/main',
  'sdks/python/src',
  'tools/launcher',
];

const filesIn = (folder: string): string[] =>
  readdirSync(path.join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const file = path.join(folder, entry.name);
    if (entry.isDirectory()) return generated.test(entry.name) ? [] : filesIn(file);
    return [file];
  });

const withoutCodeBlocks = (text: string): string => text.replaceAll(/^ *```.*?^ *```$/gms, '');

/** The anchors that GitHub gives the headings. A repeated one gets a number. */
const anchorsOf = (text: string): string[] =>
  (withoutCodeBlocks(text).match(/(?<=^#{1,6} ).+/gm) ?? [])
    .map((heading) =>
      heading
        .toLowerCase()
        .replaceAll(/\]\([^)]*\)|[^\p{L}\p{N} _-]/gu, '')
        .replaceAll(' ', '-'),
    )
    .map((anchor, index, all) => {
      const earlier = all.slice(0, index).filter((other) => other === anchor).length;
      return earlier === 0 ? anchor : `${anchor}-${earlier}`;
    });

const relativeLinksOf = (text: string): string[] =>
  (
    withoutCodeBlocks(text)
      .replaceAll(/`[^`\n]*`/g, '')
      .match(/(?<=\]\()[^\s)]+|(?<=\b(?:src|srcset|href)=")[^\s"]+|(?<=^\[[^\]\n]+\]: )\S+/gm) ?? []
  ).filter((link) => !/^[a-z]+:/i.test(link));

const anchorsOfPages = new Map<string, string[]>();

const resolves = (page: string, link: string): boolean => {
  const [file = '', anchor] = decodeURI(link).split('#');
  const target = file === '' ? page : path.join(path.dirname(page), file);
  if (target.startsWith('..') || !existsSync(path.join(root, target))) return false;
  if (anchor === undefined || !target.endsWith('.md')) return true;
  const anchors = anchorsOfPages.get(target) ?? anchorsOf(read(target));
  anchorsOfPages.set(target, anchors);
  return anchors.includes(anchor);
};

describe('The check of links', () => {
  it('finds links and pictures outside code', () => {
    const text =
      '[`a`](a.md#b) [c](https://c.example) `[d](d)`\n```\n[e](e)\n```\n<img src="f.png">\n[g]: g.md';
    expect(relativeLinksOf(text)).toEqual(['a.md#b', 'f.png', 'g.md']);
  });

  it('derives anchors from headings', () => {
    const text = '# Can `it` run?\n```sh\n# comment\n```\n## [A](a.md), b\n## A b';
    expect(anchorsOf(text)).toEqual(['can-it-run', 'a-b', 'a-b-1']);
  });

  it.each(['missing.md', '#missing', 'docs/concepts.md#missing'])('refuses %s', (link) => {
    expect(resolves('README.md', link)).toBe(false);
  });
});

describe('The manual', () => {
  const pages = filesIn('.').filter((file) => file.endsWith('.md'));

  it('has only links that resolve', () => {
    const broken = pages.flatMap((page) =>
      relativeLinksOf(read(page))
        .filter((link) => !resolves(page, link))
        .map((link) => `${page}: ${link}`),
    );
    expect(broken).toEqual([]);
  });

  it('has every page and heading that a source file refers to', () => {
    const links = sourceFolders
      .flatMap(filesIn)
      .filter((file) => !/\.(md|spec\.tsx?)$/.test(file))
      .flatMap((file) => read(file).match(/\bdocs\/[a-z/-]+\.md(#[a-z0-9-]+)?/g) ?? []);
    expect(links).not.toEqual([]);
    expect(links.filter((link) => !resolves('README.md', link))).toEqual([]);
  });
});
