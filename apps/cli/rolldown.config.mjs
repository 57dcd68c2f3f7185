import { readFileSync } from 'node:fs';
import { defineConfig } from 'rolldown';

/** @param {string} name */
const licenceOf = (name) =>
  `/*! ${name}\n${readFileSync(new URL(`../../node_modules/${name}/LICENSE`, import.meta.url), 'utf8')}*/`;

/** One file: Node takes longer to load the 300 modules of a command than to run it. */
export default defineConfig({
  input: 'src/main.ts',
  platform: 'node',
  external: ['commander', 'fast-string-width'],
  resolve: { conditionNames: ['@spool/source', 'node', 'import', 'default'] },
  output: { dir: 'dist', cleanDir: true, banner: ['yaml', 'zod'].map(licenceOf).join('\n') },
});
