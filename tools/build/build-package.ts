/**
 * Builds a package that applications install: `node ../../tools/build/build-package.ts`, in its folder.
 *
 * Each entry of `exports` becomes an ES module in `dist/` and a CommonJS module in `dist/cjs/`, with declarations and
 * source maps. The code of its `devDependencies` is included. The workspaces among them bring their types, and the other
 * packages their licence notices.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { rolldown } from 'rolldown';
import { recordPackages } from '../package/bundled-packages.ts';
import { licenceNotices } from '../package/licence-notices.ts';

interface Manifest {
  exports: Record<string, { '@spool/source'?: string }>;
  devDependencies?: Record<string, string>;
}

const packages = fileURLToPath(new URL('../../node_modules', import.meta.url));
const folders = { esm: 'dist', cjs: 'dist/cjs' };

const readManifest = (): Manifest => JSON.parse(readFileSync('package.json', 'utf8')) as Manifest;

const manifest = readManifest();
const bundled = Object.keys(manifest.devDependencies ?? {});
const included = bundled.filter((name) => name.startsWith('@spool/'));

/**
 * The declarations below a folder. Their imports of included workspaces become relative.
 *
 * @param target their folder within the output
 */
function readDeclarations(folder: string, target: string) {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.d.ts'),
  );
  return names.map((name) => {
    const file = path.join(target, name);
    const up = '../'.repeat(file.split(path.sep).length - 1) || './';
    const text = readFileSync(path.join(folder, name), 'utf8').replaceAll(
      /(?<=['"])@spool\/[a-z-]+(?=['"])/g,
      (imported) => (included.includes(imported) ? `${up}${path.basename(imported)}/index.js` : imported),
    );
    return { file, text };
  });
}

function writeDeclarations() {
  // The linter checks the types.
  const options = ['-p', 'tsconfig.build.json', '--emitDeclarationOnly', '--noCheck', '--checkers', '1'];
  execFileSync(path.join(packages, '.bin', 'tsc'), options, { stdio: 'inherit' });
  const declarations = [
    ...readDeclarations(folders.esm, '.'),
    ...included.flatMap((name) => readDeclarations(path.join(packages, name, 'dist'), path.basename(name))),
  ];
  for (const folder of Object.values(folders)) {
    for (const { file, text } of declarations) {
      mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
      writeFileSync(path.join(folder, file), text);
    }
  }
}

async function writeModules() {
  const sources = Object.values(manifest.exports).flatMap((entry) => entry['@spool/source'] ?? []);
  const bundle = await rolldown({
    input: Object.fromEntries(
      sources.map((source) => [source.slice('./src/'.length, -'.ts'.length), source]),
    ),
    external: (name) =>
      /^[@a-z]/.test(name) &&
      !name.startsWith('@oxc-project/') &&
      !bundled.some((one) => name === one || name.startsWith(`${one}/`)),
    plugins: bundled.length > included.length ? [licenceNotices, recordPackages] : [],
    platform: 'neutral',
    resolve: { conditionNames: ['@spool/source', 'import'] },
  });
  await bundle.write({ dir: folders.esm, format: 'esm', sourcemap: true });
  await bundle.write({ dir: folders.cjs, format: 'cjs', sourcemap: true });
  await bundle.close();
  writeFileSync(path.join(folders.cjs, 'package.json'), '{ "type": "commonjs" }\n');
}

rmSync(folders.esm, { recursive: true, force: true });
writeDeclarations();
await writeModules();
