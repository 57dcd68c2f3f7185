import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, describe, expect, it, jest } from '@jest/globals';
import { makeProject, packAll, root, run } from './support.js';

jest.setTimeout(600_000);

let tarball: (name: string) => string;

beforeAll(async () => {
  tarball = await packAll();
});

const tool = (name: string): string => path.join(root, 'node_modules', '.bin', name);

const install = async (...packages: string[]): Promise<string> => {
  const folder = makeProject();
  await run(folder, 'npm', 'install', '--prefer-offline', ...packages);
  return folder;
};

/** Compiles a program strictly, as CommonJS and as an ES module, and returns what each prints. */
const outputsOf = async (folder: string, program: string): Promise<string[]> => {
  for (const file of ['use.cts', 'use.mts']) writeFileSync(path.join(folder, file), program);
  const options = ['--ignoreConfig', '--strict', '--skipLibCheck', '--module', 'node20'];
  await run(folder, tool('tsc'), ...options, 'use.cts', 'use.mts');
  return [await run(folder, 'node', 'use.cjs'), await run(folder, 'node', 'use.mjs')];
};

const expectLicenceAndLinks = (folder: string, name: string): void => {
  const installed = path.join(folder, 'node_modules', name);
  expect(readFileSync(path.join(installed, 'LICENSE'), 'utf8')).toContain('MIT License');
  const links =
    readFileSync(path.join(installed, 'README.md'), 'utf8').match(/(?<=\]\()[^\s:#)]+(?=[#)])/g) ?? [];
  expect(links.filter((link) => link.startsWith('..') || !existsSync(path.join(installed, link)))).toEqual(
    [],
  );
};

const nest = ['@nestjs/common@12.5.1', '@nestjs/core@12.5.1', 'reflect-metadata@0.2.2', 'rxjs@7.8.2'];

const nestProgram = (client: string): string => `
  import 'reflect-metadata';
  import { NestFactory } from '@nestjs/core';
  import { SpoolModule } from '@spool/nestjs';
  import { SpoolClient } from '${client}';
  const client = new SpoolClient({ url: 'http://spool.invalid' });
  // @ts-expect-error The types are those of the client, and not any.
  const wrong = () => SpoolModule.forRoot({ client: 1 });
  NestFactory.createApplicationContext(SpoolModule.forRoot({ client }), { logger: false })
    .then((application) => console.log(application.get(SpoolClient) === client));`;

describe('From its tarball alone', () => {
  it('@spool/client compiles and runs', async () => {
    const folder = await install(tarball('spool-client'));
    const program = `
      import { MemorySpool } from '@spool/client/testing';
      new MemorySpool().client.queues.put('orders').then(({ name }) => console.log(name));`;
    expect(await outputsOf(folder, program)).toEqual(['orders\n', 'orders\n']);
    expectLicenceAndLinks(folder, '@spool/client');
  });

  it('@spool/cli runs, and says where the service is', async () => {
    const folder = await install(tarball('spool-cli'));
    const { version } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'));
    expect(await run(folder, 'node_modules/.bin/spool', '--version')).toBe(`${version}\n`);
    await expect(run(folder, 'node_modules/.bin/spool', 'server')).rejects.toThrow('from the package spool');
    expectLicenceAndLinks(folder, '@spool/cli');
  });

  it('@spool/nestjs injects its own copy of the client', async () => {
    const folder = await install(tarball('spool-nestjs'), ...nest);
    expect(await outputsOf(folder, nestProgram('@spool/nestjs/client'))).toEqual(['true\n', 'true\n']);
    expectLicenceAndLinks(folder, '@spool/nestjs');
  });
});

it.each([
  ['spool-client', '@spool/client'],
  ['spool', 'spool/client'],
])('@spool/nestjs beside %s injects the client of the application', async (name, client) => {
  const folder = await install(tarball('spool-nestjs'), tarball(name), ...nest);
  expect(await outputsOf(folder, nestProgram(client))).toEqual(['true\n', 'true\n']);
});

it.each(['spool', 'spool-client', 'spool-nestjs', 'spool-cli'])(
  '%s passes publint and attw',
  async (name) => {
    expect(await run(root, tool('publint'), '--strict', tarball(name))).toContain('All good');
    expect(await run(root, tool('attw'), '--no-definitely-typed', tarball(name))).toMatch(
      /No problems found|does not contain types/,
    );
  },
);
