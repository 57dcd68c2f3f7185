import { cpSync, existsSync, mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pageOf, pagesFolder, read, root } from './contents.mjs';

/** Code is matched too, so that what looks like a link inside it is passed over. */
const codeOrLink = /^ *```.*?^ *```$|`[^`\n]*`|(?<!!)\[([^\]\n]+)\]\(([^\s:#)]+)(#[^\s)]*)?\)/gms;

/**
 * @param {string} file
 * @param {Set<string>} linked gains the files that this one links to
 */
function withSiteLinks(file, linked) {
  /** @type {(match: string, label: string, link?: string, anchor?: string) => string} */
  const replace = (match, label, link, anchor = '') => {
    if (link === undefined) return match;
    let target = path.join(path.dirname(file), link);
    if (!existsSync(path.join(root, target))) throw new Error(`${file} has a dead link: ${link}`);
    if (statSync(path.join(root, target)).isDirectory()) {
      if (!existsSync(path.join(root, target, 'README.md')))
        return `${label} (\`${target}\` in the repository)`;
      target = path.join(target, 'README.md');
    }
    linked.add(target);
    return `[${label}](/${pageOf(target)}${anchor})`;
  };
  // Vite takes the path of a picture for a package unless it starts with a dot.
  return read(file)
    .replaceAll(codeOrLink, replace)
    .replaceAll(/(?<=\b(?:src|srcset)=")(?=[\w/-]+\.\w+")/g, './');
}

/** @param {string} file */
const asListing = (file) =>
  `# ${file}\n\n~~~~${path.extname(file).slice(1)}\n${read(file).trimEnd()}\n~~~~\n`;

/** Copies everything that a reader can reach from the README into one folder for VitePress. */
export function collectPages() {
  rmSync(pagesFolder, { recursive: true, force: true });
  cpSync(path.join(root, 'docs/images'), path.join(pagesFolder, 'docs/images'), { recursive: true });
  const files = new Set(['README.md']);
  for (const file of files) {
    const page = path.join(pagesFolder, pageOf(file));
    mkdirSync(path.dirname(page), { recursive: true });
    writeFileSync(page, file.endsWith('.md') ? withSiteLinks(file, files) : asListing(file));
  }
}
