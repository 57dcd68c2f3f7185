import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { findFreePort } from '@spool/test-bed/replica.js';
import { expectToWork } from './expect-to-work.ts';
import { endStarter, start, stopAll } from './installed-server.ts';
import { expectLicenceAndLinks, installAsInManual, makeProject, packAll, run } from './support.ts';

jest.setTimeout(900_000);

afterEach(stopAll);

describe('The package spool', () => {
  it('installs from its tarball, without tests, and keeps a thread over a death, a restart and a stop', async () => {
    const folder = makeProject();
    await installAsInManual(folder, /\S+\/spool-[\d.]+\.tgz/, (await packAll())('spool'));
    const installed = path.join(folder, 'node_modules', 'spool');
    const files = readdirSync(installed, { recursive: true, encoding: 'utf8' });
    expect(files.filter((file) => /\.spec\.|(^|\/)(test|prove|bench)\//.test(file))).toEqual([]);
    expect(
      readFileSync(path.join(installed, 'dist/spool/apps/api/dist/third-party-licences.txt'), 'utf8'),
    ).toContain('fastify ');
    expect(files).toContain('dist/spool/sbom.cdx.json');
    expectLicenceAndLinks(folder, 'spool');
    await expectToWork(folder);
    expect(await run(folder, 'npx', '--no', 'spool', 'demo')).toContain('yes');
  });

  // Plug'n'Play refuses every package that is not declared, and pnpm hides most.
  // A killed pnpm kills its command too, and then nothing is left to stop the database.
  it.each([
    ['@yarnpkg/cli-dist@4.19.0', 'yarn', '.pnp.cjs', 'SIGKILL'],
    ['pnpm@12.32.0', 'pnpm', 'node_modules/.pnpm', 'SIGTERM'],
  ] as const)(
    'serves and works under %s, and stops when that ends',
    async (release, name, layout, signal) => {
      const [tools, folder] = [makeProject(), makeProject()];
      await run(tools, 'npm', 'install', '--prefer-offline', '--ignore-scripts', release);
      const manager = path.join(tools, 'node_modules/.bin', name);
      const registry = (await run(tools, 'npm', 'config', 'get', 'registry')).trim();
      const settings = { npmRegistryServer: registry, enableGlobalCache: false, enableTelemetry: false };
      writeFileSync(path.join(folder, '.yarnrc.yml'), JSON.stringify(settings));
      await run(folder, manager, 'add', `spool@file:${(await packAll())('spool')}`);
      expect(existsSync(path.join(folder, layout))).toBe(true);
      const url = `http://127.0.0.1:${await findFreePort()}`;
      writeFileSync(path.join(folder, 'spool.env'), `PORT=${new URL(url).port}\n`);
      const { server } = await start(folder, [manager]);
      for (const page of ['/', '/docs', '/docs/swagger-ui.css', '/docs/swagger-ui-bundle.js'])
        expect([page, (await fetch(url + page)).status]).toEqual([page, 200]);
      const spool = (...command: string[]) => run(folder, manager, 'spool', '--url', url, ...command);
      await spool('queues', 'create', 'orders');
      await spool('enqueue', 'orders', '1');
      await spool('work', 'orders', '--exec', 'cat > worked', '--until-empty');
      expect(readFileSync(path.join(folder, 'worked'), 'utf8').trim()).toBe('1');
      expect(await spool('check')).toContain('No inconsistencies.');
      await endStarter(server, signal, folder);
    },
  );
});
