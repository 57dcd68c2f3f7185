/** Generates the API reference of each language, and a page of its names for the sidebar and the search. */
import { createHash } from 'node:crypto';
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pagesFolder, root } from '../contents.mjs';
import { generateJava } from './java.mjs';
import { generatePython } from './python.mjs';
import { generateTypeScript } from './typescript.mjs';

/** @typedef {{ name: string, url: string, members: Entry[] }} Entry a module, a class or a member */
/** @typedef {(folder: string) => Promise<Entry[]>} Generator writes HTML to the folder, and returns the modules */
/** @typedef {{ name: string, generate: Generator, sources: string[], needs?: string }} Language */

/** @type {Language[]} The site is built without a language that `needs` more than Node, if that is missing. */
const languages = [
  {
    name: 'TypeScript',
    generate: generateTypeScript,
    sources: ['libs/client/src', 'libs/nestjs/src', 'libs/contracts/src'],
  },
  {
    name: 'Java',
    generate: generateJava,
    sources: ['sdks/java'],
    needs: 'JDK 25 or later and Maven 3.10 or later',
  },
  {
    name: 'Python',
    generate: generatePython,
    sources: ['sdks/python'],
    needs: 'Python 3.15 or later with `venv`',
  },
];

/** @type {(folder: string) => string[]} */
const filesIn = (folder) =>
  readdirSync(path.join(root, folder), { withFileTypes: true })
    .filter(({ name }) => !/^(\.|target$|__pycache__$)/.test(name))
    .flatMap((entry) =>
      entry.isDirectory() ? filesIn(`${folder}/${entry.name}`) : `${folder}/${entry.name}`,
    );

/**
 * Runs a language's tool, unless it has already run for these sources.
 *
 * @param {Language} language
 * @param {string} folder
 */
async function generateOnce({ name, generate, sources }, folder) {
  const hash = createHash('sha256');
  for (const file of ['site/package-lock.json', ...['site/api', ...sources].flatMap(filesIn)])
    hash.update(file).update(readFileSync(path.join(root, file)));
  const record = path.join(folder, `${hash.digest('hex')}.json`);
  if (!existsSync(record)) {
    console.log(`Reference: generating the pages for ${name}`);
    rmSync(folder, { recursive: true, force: true });
    writeFileSync(record, JSON.stringify(await generate(path.join(folder, 'html'))));
  }
  return /** @type {Entry[]} */ (JSON.parse(readFileSync(record, 'utf8')));
}

/** @param {Entry[]} modules @param {string} address */
function listNames(modules, address) {
  // Without a target, VitePress would look for a page of its own.
  const link = (/** @type {Entry} */ { name, url }) =>
    `<a href="${address}/${url}" target="_self"><code>${name}</code></a>`;
  /** @type {(entry: Entry) => Entry[]} */
  const within = ({ members }) => members.flatMap((member) => [member, ...within(member)]);
  /** @param {Entry} entry */
  const section = (entry) => {
    const members = within(entry).filter(
      ({ name }, at, all) => all.findIndex((one) => one.name === name) === at,
    );
    return [`### \`${entry.name}\``, `<p>${[entry, ...members].map(link).join(', ')}</p>`];
  };
  return modules.flatMap((module) => [
    `## \`${module.name}\``,
    `<p>Open the overview of ${link(module)}.</p>`,
    ...module.members.flatMap(section),
  ]);
}

/**
 * Puts the references among the site's static files.
 *
 * @returns {Promise<{ pages: Map<string, string>, leftOut: string[] }>} `leftOut` has a line for each missing language
 */
export async function collectReferences() {
  /** @type {Map<string, string>} */
  const pages = new Map();
  const leftOut = [];
  for (const language of languages) {
    const { name, needs } = language;
    const address = `/api/${name.toLowerCase()}`;
    const folder = path.join(root, 'site/dist', address);
    const paragraphs = ['---\noutline: 2\n---', `# ${name} API`];
    try {
      const modules = await generateOnce(language, folder);
      cpSync(path.join(folder, 'html'), path.join(pagesFolder, 'public', address), { recursive: true });
      paragraphs.push('Click a name to read its documentation.', ...listNames(modules, address));
    } catch (error) {
      if (needs === undefined) throw error;
      console.log(String(error));
      const line = `The ${name} reference was left out. Install ${needs}, and run \`npm run docs\` again.`;
      leftOut.push(line);
      paragraphs.push(line);
    }
    pages.set(`docs/reference/library-apis/${name.toLowerCase()}.md`, `${paragraphs.join('\n\n')}\n`);
  }
  return { pages, leftOut };
}
