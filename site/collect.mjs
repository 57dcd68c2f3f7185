import { cpSync, existsSync, mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { routePages } from '../tools/manual/route-pages.ts';
import { collectReferences } from './api/references.mjs';
import { generatedContentsFile, pageOf, pagesFolder, read, root } from './contents.mjs';

const apiOverview = 'docs/reference/library-apis.md';

/** Code is matched too, so that what looks like a link inside it is passed over. */
const codeOrLink = /^ *```.*?^ *```$|`[^`\n]*`|(?<!!)\[([^\]\n]+)\]\(([^\s:#)]+)(#[^\s)]*)?\)/gms;
/** The definition of a link, as the manual's index has them. */
const definition = /^\[([^\]\n]+)\]: ([^\s:]+\.md)/gm;

/**
 * @param {string} file
 * @param {Set<string>} linked gains the files that this one links to
 * @param {Map<string, string>} generated the Markdown of the pages that are no files
 */
function withSiteLinks(file, linked, generated) {
  /** @type {(match: string, label: string, link?: string, anchor?: string) => string} */
  const replace = (match, label, link, anchor = '') => {
    if (link === undefined) return match;
    let target = path.join(path.dirname(file), link);
    const found = statSync(path.join(root, target), { throwIfNoEntry: false });
    if (found === undefined && !generated.has(target)) throw new Error(`${file} has a dead link: ${link}`);
    if (found?.isDirectory()) {
      if (!existsSync(path.join(root, target, 'README.md')))
        return `${label} (\`${target}\` in the repository)`;
      target = path.join(target, 'README.md');
    }
    linked.add(target);
    return `[${label}](/${pageOf(target)}${anchor})`;
  };
  /** @type {(match: string, label: string, link: string) => string} */
  const redefine = (match, label, link) => replace(match, label, link).replace(/\((.+)\)$/, ': $1');
  // Vite takes the path of a picture for a package unless it starts with a dot.
  return (generated.get(file) ?? read(file))
    .replaceAll(codeOrLink, replace)
    .replaceAll(definition, redefine)
    .replaceAll(/(?<=\b(?:src|srcset)=")(?=[\w/-]+\.\w+")/g, './');
}

/** @param {string} file */
const asListing = (file) =>
  `# ${file}\n\n~~~~${path.extname(file).slice(1)}\n${read(file).trimEnd()}\n~~~~\n`;

/** @param {Map<string, string>} pages */
const titlesOf = (pages) =>
  [...pages].map(([file, text]) => ({ file, title: /^# (?:Routes: )?(.+)/m.exec(text)?.[1] ?? file }));

/** @param {string} text @param {Map<string, string>} pages */
const sidebarGroupOf = (text, pages) => ({
  text,
  items: titlesOf(pages).map(({ file, title }) => ({ text: title, link: `/${pageOf(file)}` })),
});

/** @param {Map<string, string>} pages */
function withLinksTo(pages) {
  const links = titlesOf(pages).map(
    ({ file, title }) => `- [${title}](${path.relative(path.dirname(apiOverview), file)})`,
  );
  return read(apiOverview).replace('<!-- The site links to the generated pages here. -->', links.join('\n'));
}

/**
 * Copies everything that a reader can reach from the README into one folder for VitePress, and adds the generated pages.
 *
 * @returns {Promise<string[]>} a line for each reference that was left out
 */
export async function collectPages() {
  rmSync(pagesFolder, { recursive: true, force: true });
  cpSync(path.join(root, 'docs/images'), path.join(pagesFolder, 'docs/images'), { recursive: true });
  const routes = await routePages();
  const { pages: references, leftOut } = await collectReferences();
  const groups = [sidebarGroupOf('Library APIs', references), sidebarGroupOf('REST routes', routes)];
  writeFileSync(path.join(root, generatedContentsFile), JSON.stringify(groups));

  const generated = new Map([...routes, ...references, [apiOverview, withLinksTo(references)]]);
  const files = new Set(['README.md', ...generated.keys()]);
  for (const file of files) {
    const page = path.join(pagesFolder, pageOf(file));
    mkdirSync(path.dirname(page), { recursive: true });
    writeFileSync(page, file.endsWith('.md') ? withSiteLinks(file, files, generated) : asListing(file));
  }
  return leftOut;
}
