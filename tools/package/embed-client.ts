/**
 * Lets the tarball of `@spool/nestjs` install alone, although `@spool/client` is in no registry. It gets a copy of the
 * client, but prefers the one that the application has: Nest injects `SpoolClient` by the identity of its class.
 */
import { cpSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

/** The entries of the client: the path after the name of a package, the built module, and the module that stands for it. */
const entries = [
  { subpath: '', built: 'index.js', name: 'client' },
  { subpath: '/outbox', built: 'outbox/index.js', name: 'client-outbox' },
  { subpath: '/testing', built: 'testing/memory-spool.js', name: 'client-testing' },
];

const firstThatLoads = (load: (name: string) => string, installed: string[], copy: string) =>
  [
    ...installed.map((name) => `  try {\n    return ${load(name)};\n  } catch {}`),
    `  return ${load(copy)};`,
  ].join('\n');

/** Of several `export *` with the same names, TypeScript takes the first that it finds, and reports the others. */
const declarations = (modules: string[]) =>
  modules.map((name) => `// @ts-ignore\nexport * from '${name}';\n`).join('');

/** @param client the project of the client, built */
async function filesOf({ subpath, built, name }: (typeof entries)[number], client: string) {
  const installed = [`@spool/client${subpath}`, `spool/client${subpath}`];
  const names = Object.keys((await import(pathToFileURL(path.join(client, 'dist', built)).href)) as object);
  const [esm, cjs] = [`../embedded/${built}`, `../../embedded/cjs/${built}`];
  return {
    [`${name}.js`]: `async function load() {\n${firstThatLoads((from) => `await import('${from}')`, installed, esm)}\n}\nexport const { ${names.join(', ')} } = await load();\n`,
    [`cjs/${name}.js`]: `function load() {\n${firstThatLoads((from) => `require('${from}')`, installed, cjs)}\n}\nconst client = load();\n${names.map((one) => `exports.${one} = client.${one};\n`).join('')}`,
    [`${name}.d.ts`]: declarations([...installed, esm]),
    [`cjs/${name}.d.ts`]: declarations([...installed, cjs]),
  };
}

/**
 * @param folder the contents of the tarball
 * @param client the project of the client, built
 */
export async function embedClient(folder: string, client: string) {
  const dist = path.join(folder, 'dist');
  for (const name of readdirSync(dist, { recursive: true, encoding: 'utf8' })) {
    if (!/\.(js|d\.ts)$/.test(name)) continue;
    const file = path.join(dist, name);
    let text = readFileSync(file, 'utf8');
    for (const entry of entries)
      text = text.replaceAll(
        new RegExp(`(?<=['"])@spool/client${entry.subpath}(?=['"])`, 'g'),
        `./${entry.name}.js`,
      );
    writeFileSync(file, text);
  }
  cpSync(path.join(client, 'dist'), path.join(folder, 'embedded'), { recursive: true });
  for (const entry of entries)
    for (const [name, text] of Object.entries(await filesOf(entry, client)))
      writeFileSync(path.join(dist, name), text);
}

/**
 * @param manifest of `@spool/nestjs`
 * @param client the manifest of the client
 */
export const withEmbeddedClient = <Manifest extends { files: string[]; exports?: object }>(
  manifest: Manifest,
  { dependencies }: { dependencies?: object },
) => ({
  ...manifest,
  files: [...manifest.files, 'embedded'],
  exports: {
    ...manifest.exports,
    ...Object.fromEntries(
      entries.map(({ subpath, name }) => [
        `./client${subpath}`,
        { import: `./dist/${name}.js`, require: `./dist/cjs/${name}.js` },
      ]),
    ),
  },
  typesVersions: {
    '*': Object.fromEntries(
      entries.map(({ subpath, name }) => [`client${subpath}`, [`./dist/cjs/${name}.d.ts`]]),
    ),
  },
  dependencies,
  peerDependenciesMeta: { '@spool/client': { optional: true } },
});
