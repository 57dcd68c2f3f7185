import react from '@vitejs/plugin-react';
import { defaultClientConditions, defineConfig } from 'vite';
import { compression } from 'vite-plugin-compression2';
// oxlint-disable-next-line no-restricted-imports -- a plugin of the build, which the console does not contain
import { recordPackages } from '../../tools/package/bundled-packages.ts';

const config = defineConfig({
  // The service sends these instead, where a browser takes them.
  plugins: [
    react(),
    recordPackages,
    compression({ algorithms: ['brotliCompress', 'gzip'], include: /\.(html|js|css|svg)$/ }),
  ],
  resolve: { conditions: ['@spool/source', ...defaultClientConditions] },
  // One build serves every path: chunks and fonts find each other by relative addresses. The page cannot, because
  // it is served at any depth, so the service rewrites its addresses.
  experimental: { renderBuiltUrl: (_, { hostType }) => ({ relative: hostType !== 'html' }) },
  build: {
    license: { fileName: 'third-party-licences.md' },
    outDir: 'dist',
    emptyOutDir: true,
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    rolldownOptions: {
      output: {
        // Else shared chunks define schemas before `before-start.ts` has run.
        strictExecutionOrder: true,
        // Else a page takes 70 requests, one for each set of pages that shares a module.
        codeSplitting: {
          groups: [
            { name: 'layout', tags: ['$initial'] },
            // The first page and what it imports. Apart from `shared`, so that it loads no forms of other pages.
            { name: 'overview', test: /overview-page\.tsx$/ },
            { name: 'shared', minShareCount: 3 },
          ],
        },
      },
    },
    chunkSizeWarningLimit: 1_200,
  },
});

export default defineConfig(({ command }) => {
  // With any other NODE_ENV, such as Jest's `test`, Vite bundles React's development build, and Nx caches that bundle.
  if (command === 'build') process.env['NODE_ENV'] = 'production';
  return config;
});
