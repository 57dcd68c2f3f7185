import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, describe, expect, it, jest } from '@jest/globals';
import { findFreePort } from '@spool/test-bed/replica.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { codeBlocksOf } from '@spool/test-bed/support/manual.js';
import { createTestDatabase, forAllTests, setUpSpool } from '@spool/test-bed/support/spool.js';
import { makeProject, packAll, root, run, userEnvironment } from './support.ts';

jest.setTimeout(600_000);

const spool = setUpSpool();
const tarball = forAllTests(packAll, async () => {});
const database = forAllTests(createTestDatabase, (created) => created.drop());
const blocks = codeBlocksOf('libs/nestjs/README.md');
const files = blocks
  .filter(({ language }) => language === 'ts' || language === 'js')
  .map(({ code }) => ({ name: /^\/\/ (\S+)\n/.exec(code)?.[1] ?? '', code }));

const { devDependencies } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'));
const others = [
  ...['jest', '@swc/core', '@swc/jest', '@types/node'].map((name) => `${name}@${devDependencies[name]}`),
  ...'zod@4.7.4 typeorm@1.1.4 mysql2@3.27.0 reflect-metadata@0.2.2 rxjs@7.8.2'.split(' '),
];

describe.each([
  { nest: '12.9.0', typeorm: '12.0.4', type: 'commonjs', client: '@spool/nestjs/client' },
  { nest: '12.9.0', typeorm: '12.0.4', type: 'module', client: '@spool/client' },
])(
  'The README of the NestJS module, on NestJS $nest as $type with $client,',
  ({ nest, typeorm, type, client }) => {
    let folder: string;
    const environment = () => ({
      ...userEnvironment,
      SPOOL_URL: spool.url,
      SPOOL_API_KEY: spool.apiKey,
      SHOP_DATABASE_URL: database().url,
    });

    beforeAll(async () => {
      folder = makeProject();
      writeFileSync(path.join(folder, 'package.json'), JSON.stringify({ private: true, type }));
      const packages = path.dirname(tarball()('spool-nestjs'));
      const tarballs = (blocks.find(({ language }) => language === 'sh')?.code ?? '')
        .trim()
        .replace('npm install ', '')
        .split(' ')
        .map((file) => file.replace('/path/to/spool/dist/packages', packages))
        .slice(0, client === '@spool/client' ? undefined : 1);
      const ofNest = ['common', 'core', 'testing', 'platform-express'].map(
        (name) => `@nestjs/${name}@${nest}`,
      );
      await run(
        folder,
        'npm',
        'install',
        '--prefer-offline',
        ...tarballs,
        ...ofNest,
        `@nestjs/typeorm@${typeorm}`,
        ...others,
      );
      for (const { name, code } of files)
        writeFileSync(path.join(folder, name), code.replaceAll("'@spool/client", `'${client}`));
    });

    it('passes its tests in Jest', async () => {
      const { stderr } = await promisify(execFile)('node_modules/.bin/jest', ['--runInBand'], {
        cwd: folder,
        env: environment(),
      });
      expect(stderr).toMatch(/Test Suites: +2 passed, 2 total/);
    });

    it('compiles, answers its probes, and ends on SIGTERM', async () => {
      const options = '--ignoreConfig --strict --skipLibCheck --module nodenext --types node --outDir dist';
      const decorators = ['--experimentalDecorators', '--emitDecoratorMetadata'];
      const sources = files.map(({ name }) => name).filter((name) => name.endsWith('.ts'));
      await run(
        folder,
        path.join(root, 'node_modules/.bin/tsc'),
        ...options.split(' '),
        ...decorators,
        ...sources,
      );
      const port = await findFreePort();
      const shop = spawn(process.execPath, ['dist/main.js'], {
        cwd: folder,
        env: { ...environment(), PORT: String(port) },
        stdio: ['ignore', 'ignore', 'inherit'],
      });
      const exit = once(shop, 'exit');
      const isUp = (probe: string) =>
        fetch(`http://127.0.0.1:${port}/health/${probe}`).then(
          ({ ok }) => ok,
          () => false,
        );
      await until(
        'the probes',
        async () => (await isUp('ready')) && (await isUp('spool')) && isUp('live'),
      ).finally(() => shop.kill('SIGTERM'));
      expect(await exit).toEqual([null, 'SIGTERM']);
    });
  },
);
