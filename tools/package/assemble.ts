/**
 * Assembles the contents of the package `spool` in `dist/spool`, from the built projects. It has the layout of a clone,
 * so the programs find each other in the same way, and `node apps/api/dist/main.js` works in the image.
 *
 * The service is bundled with its packages. An installation then has exactly the versions that were tested.
 */
import { cpSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { rolldown, type Plugin } from 'rolldown';
import { billOfMaterials } from './bill-of-materials.ts';
import { recordName, recordPackages } from './bundled-packages.ts';
import { licenceNotices } from './licence-notices.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const target = path.join(root, 'dist', 'spool');
const { version } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')) as { version: string };

/** Gives each module of a folder the `import.meta.url` that it would have if it were compiled without bundling. */
const keepLocations = (folder: string): Plugin => ({
  name: 'keep-locations',
  transform: {
    filter: { code: 'import.meta.url' },
    handler(code, file) {
      if (!file.startsWith(folder + path.sep)) return null;
      const location = JSON.stringify(`./${path.relative(folder, file).replace(/\.ts$/, '.js')}`);
      return code.replaceAll('import.meta.url', `new URL(${location}, import.meta.url).href`);
    },
  },
});

/** Nest loads these where it finds them. Installed beside an application, it would find that application's versions. */
const withoutOptionalPackages: Plugin = {
  name: 'without-optional-packages',
  resolveId: { filter: { id: /^@nestjs\/(microservices|websockets)/ }, handler: () => '\0absent' },
  load: {
    filter: { id: /^\0absent$/ },
    handler: () => "throw new Error('Spool does not use this package.');",
  },
};

/** @param folder of the repository, and of the package */
async function bundle(folder: string, programs: readonly string[]) {
  const source = path.join(root, folder);
  const bundled = await rolldown({
    input: programs.map((name) => path.join(source, name)),
    platform: 'node',
    plugins: [keepLocations(source), withoutOptionalPackages, licenceNotices, recordPackages],
    // Nest imports its optional packages only where they are used.
    checks: { unresolvedImport: false },
  });
  await bundled.write({ dir: path.join(target, folder), keepNames: true });
  await bundled.close();
}

const copy = (from: string, to: string = from) =>
  cpSync(path.resolve(root, from), path.join(target, to), { recursive: true });

/** The programs read their version from such a file. */
function writeManifest(folder: string) {
  mkdirSync(path.join(target, folder), { recursive: true });
  writeFileSync(
    path.join(target, folder, 'package.json'),
    `${JSON.stringify({ version, type: 'module' })}\n`,
  );
}

/** The page `/docs` needs two files of this package. As a dependency it would bring a script that reports installations. */
function copySwaggerUi() {
  const manifest = createRequire(path.join(root, 'apps/api/')).resolve('swagger-ui-dist/package.json');
  const to = 'apps/api/dist/http/docs-page/swagger-ui';
  for (const name of [
    'swagger-ui.css',
    'swagger-ui-bundle.js',
    'swagger-ui-bundle.js.LICENSE.txt',
    'LICENSE',
    'NOTICE',
  ])
    copy(path.join(path.dirname(manifest), name), path.join(to, name));
  return path.relative(root, path.dirname(manifest));
}

/**
 * Replaces the records of all bundles with one bill of materials.
 *
 * @param copied a further package
 */
function writeBillOfMaterials(copied: string) {
  const records = readdirSync(target, { recursive: true, encoding: 'utf8' })
    .filter((file) => path.basename(file) === recordName)
    .map((file) => path.join(target, file));
  const bundled = records.flatMap((file) => JSON.parse(readFileSync(file, 'utf8')) as string[]);
  writeFileSync(path.join(target, 'sbom.cdx.json'), billOfMaterials(root, [...bundled, copied]));
  for (const file of records) rmSync(file);
}

rmSync(target, { recursive: true, force: true });
await Promise.all([
  bundle('apps/api/dist', [
    'main.js',
    'backup.js',
    'check.js',
    'check-settings.js',
    'migrate.js',
    'reset-admin.js',
    'restore.js',
  ]),
  bundle('tools/launcher', ['server.ts', 'maintain.ts', 'end-with-parent.ts']),
  bundle('tools/demo/dist', ['main.js', 'outage.js']),
]);
for (const folder of ['apps/admin/dist', 'apps/cli/dist', 'libs/client/dist', 'apps/api/dist/http/docs-page'])
  copy(folder);
copy('apps/cli/bin');
for (const folder of ['.', 'apps/api', 'apps/cli']) writeManifest(folder);
const swaggerUi = copySwaggerUi();
writeBillOfMaterials(swaggerUi);
