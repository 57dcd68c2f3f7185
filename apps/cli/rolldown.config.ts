import { defineConfig } from 'rolldown';
import { recordPackages } from '../../tools/package/bundled-packages.ts';
import { licenceNotices } from '../../tools/package/licence-notices.ts';

/** A bundle without dependencies: Node takes longer to load the 300 modules of a command than to run it. */
export default defineConfig({
  input: 'src/main.ts',
  platform: 'node',
  // An optional part of pg, which the relay does not use.
  external: ['pg-native'],
  plugins: [licenceNotices, recordPackages],
  resolve: {
    // Rolldown adds `import` or `require`. With `import` here, pg would require the wrong form of its parts.
    conditionNames: ['@spool/source', 'node', 'default'],
    // Its main file is UMD, whose calls of `require` a bundler cannot follow.
    alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' },
  },
  output: { dir: 'dist', cleanDir: true },
});
