import { preview } from 'vite';
import { htmlFolder } from './contents.mjs';

/**
 * Serves the built site to this machine only. The server of VitePress would listen on every interface.
 *
 * @param {number} port the first port to try
 */
export async function startServer(port) {
  const server = await preview({
    appType: 'mpa',
    build: { outDir: htmlFolder },
    preview: { host: '127.0.0.1', port },
  });
  return { url: server.resolvedUrls?.local[0] ?? '', close: () => server.close() };
}
