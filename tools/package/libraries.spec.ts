import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, describe, expect, it, jest } from '@jest/globals';
import { expectLicenceAndLinks, makeProject, packAll, root, run } from './support.ts';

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

const nest = ['@nestjs/common@12.9.0', '@nestjs/core@12.9.0', 'reflect-metadata@0.2.2', 'rxjs@7.8.2'];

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

/** Each wrong call follows a right one, so that the compiler has only the stated reason to refuse it. */
const refusals = `
  import { defineJobs, type SpoolClient } from '@spool/client';
  import { z } from 'zod';
  const day = z.iso.date().transform((text) => new Date(text));
  const jobs = defineJobs({ ship: { payload: z.object({ on: day }), result: day } });
  export const calls = (client: SpoolClient) => {
    client.tasks.enqueue('orders', { payload: { ids: [1] } });
    // @ts-expect-error JSON loses a Set.
    client.tasks.enqueue('orders', { payload: { ids: new Set([1]) } });
    client.tasks.enqueue('orders', { payload: null });
    // @ts-expect-error JSON has no undefined.
    client.tasks.enqueue('orders', { payload: undefined });
    client.tasks.enqueueBatch('orders', [{ payload: 1 }, { payload: { send: 1 } }]);
    // @ts-expect-error JSON loses a function.
    client.tasks.enqueueBatch('orders', [{ payload: 1 }, { payload: { send: () => 1 } }]);
    const orders = jobs.queue(client, 'orders');
    orders.enqueue('ship', { on: '2026-01-01' });
    // @ts-expect-error The day is a text.
    orders.enqueue('ship', { on: 1 });
    orders.enqueueBatch([{ type: 'ship', payload: { on: '2026-01-01' } }]);
    // @ts-expect-error There is no such job.
    orders.enqueueBatch([{ type: 'toString', payload: { on: '2026-01-01' } }]);
    jobs.handlers({ ship: () => '2026-01-01' });
    // @ts-expect-error The result is a day.
    jobs.handlers({ ship: () => 7 });
    const ship = { type: 'ship', payload: { on: '2026-01-01' } } as const;
    orders.enqueueJoin([ship], { task: ship });
    // @ts-expect-error The day of the final task is a text.
    orders.enqueueJoin([ship], { task: { type: 'ship', payload: { on: 1 } } });
    // @ts-expect-error There is no such job.
    orders.enqueueJoin([ship], { task: { type: 'shop', payload: ship.payload } });
    jobs.handlers({
      ship: (task) => {
        task.followUp({ queue: 'mail', type: 'ship', payload: ship.payload });
        // @ts-expect-error The day of the follow-up is a text.
        task.followUp({ queue: 'mail', type: 'ship', payload: { on: 1 } });
        task.followUp({ queue: 'mail', type: 'shop', payload: ship.payload });
        // @ts-expect-error A type that is no job needs a queue.
        task.followUp({ type: 'shop', payload: ship.payload });
        return '2026-01-01';
      },
    });
  };
  console.log(Object.keys(jobs.definitions).join());`;

describe('From its tarball alone', () => {
  it('@spool/client compiles and runs', async () => {
    const folder = await install(tarball('spool-client'));
    const program = `
      import { MemorySpool } from '@spool/client/testing';
      new MemorySpool().client.queues.put('orders').then(({ name }) => console.log(name));`;
    expect(await outputsOf(folder, program)).toEqual(['orders\n', 'orders\n']);
    expectLicenceAndLinks(folder, '@spool/client');
    const notices = path.join(folder, 'node_modules/@spool/client/dist/third-party-licences.txt');
    expect(readFileSync(notices, 'utf8')).toMatch(/^eventsource-parser .*Copyright/s);
  });

  it('@spool/client has the compiler refuse what JSON loses, and wrong jobs', async () => {
    const folder = await install(tarball('spool-client'), 'zod@4.7.4');
    expect(await outputsOf(folder, refusals)).toEqual(['ship\n', 'ship\n']);
    await expect(outputsOf(folder, refusals.replace('new Set([1])', '[1]'))).rejects.toThrow(
      "Unused '@ts-expect-error' directive",
    );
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
