/** `npm run dev`: Vite serves the console and passes all else to the service, which restarts when a source is saved. */
import { once } from 'node:events';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { findPortProblem } from '../launcher/api-process.ts';
import { openInstallation } from '../launcher/installation.ts';
import { withSettingsFile } from '../launcher/settings-file.ts';
import { preparePackages } from '../build/prepare.ts';
import { findFreePort } from '../system/free-port.ts';
import { listenForStop } from '../system/processes.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const sources = ['apps/api', 'libs/contracts', 'libs/thread-engine'].map((name) =>
  path.join(root, name, 'src'),
);
const servicePaths = '^/(v1|health|metrics|docs|openapi\\.json)([/?]|$)';
/** The development server hands out source files, so it serves this machine only. */
const host = '127.0.0.1';
/** An editor may save several files at once. */
const settleMs = 50;

async function serve(environment: NodeJS.ProcessEnv, port: string, signal: AbortSignal) {
  // A fresh clone has no packages when this file loads.
  const [vite, { createService }] = await Promise.all([import('vite'), import('./service.ts')]);
  const servicePort = await findFreePort();
  const proxy = { [servicePaths]: { target: `http://${host}:${servicePort}` } };
  const ownListeners = process.listeners('SIGTERM');
  const front = await vite.createServer({
    root: path.join(root, 'apps', 'admin'),
    clearScreen: false,
    server: {
      host,
      port: Number(port),
      strictPort: true,
      proxy,
      fs: { allow: ['apps/admin', 'libs', 'node_modules'].map((name) => path.join(root, name)) },
    },
  });
  // Vite would end this process before the database has stopped.
  for (const listener of process.listeners('SIGTERM'))
    if (!ownListeners.includes(listener)) process.off('SIGTERM', listener);
  const settings = { HOST: host, PORT: String(servicePort), SPOOL_PUBLIC_URL: `http://${host}:${port}` };
  const service = createService({ ...environment, ...settings }, port);
  let timer: NodeJS.Timeout | undefined;
  try {
    await front.listen();
    front.watcher.add(sources).on('all', (_event, file) => {
      if (signal.aborted || file.endsWith('.spec.ts') || !file.endsWith('.ts')) return;
      if (!sources.some((folder) => file.startsWith(folder))) return;
      clearTimeout(timer);
      timer = setTimeout(() => service.restart(), settleMs);
    });
    service.restart();
    if (!signal.aborted) await once(signal, 'abort');
  } finally {
    clearTimeout(timer);
    await Promise.all([service.stop(), front.close()]);
  }
}

const { signal, exitCode } = listenForStop();
try {
  const environment = withSettingsFile(process.env, { directory: root });
  const port = environment['PORT'] || '3000';
  const problem = await findPortProblem(host, port);
  if (problem !== undefined) throw new Error(problem);
  await preparePackages(root, { signal });
  const opened = await openInstallation({ directory: root, environment }, { report: console.log, signal });
  try {
    await serve(opened.environment, port, signal);
  } finally {
    await opened.release();
  }
} catch (error) {
  if (!signal.aborted) console.error(error instanceof Error ? error.message : String(error));
  process.exitCode = 1;
}
if (signal.aborted) process.exitCode = exitCode();
