/**
 * `npm run docs:settings`: writes the table of settings in docs/reference/settings.md from the schema in the built API
 * (`apps/api/src/config/settings.ts`).
 */
import { execFileSync } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';

const root = new URL('../../', import.meta.url);
const page = fileURLToPath(new URL('docs/reference/settings.md', root));
const program =
  'import("./apps/api/dist/config/settings-table.js").then(({ settingsTable }) => process.stdout.write(settingsTable()))';
const table = execFileSync(process.execPath, ['-e', program], { cwd: root, encoding: 'utf8' });
const text = await readFile(page, 'utf8');
const updated = text.replace(/(?<=<!-- settings -->\n)[^]*?(?=<!-- \/settings -->)/, () => `\n${table}\n\n`);
await writeFile(page, updated);
