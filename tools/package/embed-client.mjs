/**
 * Lets the tarball of `@spool/nestjs` install alone, although `@spool/client` is in no registry. It gets a copy of the
 * client, but prefers the one that the application has: Nest injects `SpoolClient` by the identity of its class.
 */
import { cpSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

const installed = ['@spool/client', 'spool/client'];

/** @param {(name: string) => string} load @param {string} copy */
const firstThatLoads = (load, copy) =>
  [
    ...installed.map((name) => `  try {\n    return ${load(name)};\n  } catch {}`),
    `  return ${load(copy)};`,
  ].join('\n');

/** Of several `export *` with the same names, TypeScript takes the first that it finds, and reports the others. */
const declarations = (/** @type {string} */ copy) =>
  [...installed, copy].map((name) => `// @ts-ignore\nexport * from '${name}';\n`).join('');

/**
 * @param {string} folder the contents of the tarball
 * @param {string} client the project of the client, built
 */
export async function embedClient(folder, client) {
  const dist = path.join(folder, 'dist');
  for (const name of readdirSync(dist, { recursive: true, encoding: 'utf8' })) {
    if (!/\.(js|d\.ts)$/.test(name)) continue;
    const file = path.join(dist, name);
    writeFileSync(
      file,
      readFileSync(file, 'utf8').replaceAll(/(?<=['"])@spool\/client(?=['"])/g, './client.js'),
    );
  }
  cpSync(path.join(client, 'dist'), path.join(folder, 'embedded'), { recursive: true });
  const names = Object.keys(
    /** @type {object} */ (await import(pathToFileURL(path.join(client, 'dist/index.js')).href)),
  );
  const [esm, cjs] = ['../embedded/index.js', '../../embedded/cjs/index.js'];
  const files = {
    'client.js': `async function load() {\n${firstThatLoads((name) => `await import('${name}')`, esm)}\n}\nexport const { ${names.join(', ')} } = await load();\n`,
    'cjs/client.js': `function load() {\n${firstThatLoads((name) => `require('${name}')`, cjs)}\n}\nconst client = load();\n${names.map((name) => `exports.${name} = client.${name};\n`).join('')}`,
    'client.d.ts': declarations(esm),
    'cjs/client.d.ts': declarations(cjs),
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(dist, name), text);
}

/**
 * @template {{ files: string[], exports?: object }} Manifest
 * @param {Manifest} manifest of `@spool/nestjs`
 * @param {{ dependencies?: object }} client the manifest of the client
 */
export const withEmbeddedClient = (manifest, { dependencies }) => ({
  ...manifest,
  files: [...manifest.files, 'embedded'],
  exports: {
    ...manifest.exports,
    './client': { import: './dist/client.js', require: './dist/cjs/client.js' },
  },
  typesVersions: { '*': { client: ['./dist/cjs/client.d.ts'] } },
  dependencies,
  peerDependenciesMeta: { '@spool/client': { optional: true } },
});
