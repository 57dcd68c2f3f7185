import { defineConfig } from 'rolldown';
import { licenceNotices } from '../../tools/package/licence-notices.mjs';

/** One file without dependencies: Node takes longer to load the 300 modules of a command than to run it. */
export default defineConfig({
  input: 'src/main.ts',
  platform: 'node',
  plugins: [licenceNotices],
  resolve: { conditionNames: ['@spool/source', 'node', 'import', 'default'] },
  output: { dir: 'dist', cleanDir: true },
});
