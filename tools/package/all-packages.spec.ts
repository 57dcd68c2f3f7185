import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { findFreePort } from '@spool/test-bed/replica.js';
import { codeBlocksOf } from '@spool/test-bed/support/manual.js';
import { start, stopAll } from './installed-server.ts';
import { makeProject, root, run } from './support.ts';

jest.setTimeout(900_000);

const { version } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'));
const helm = process.env.SPOOL_TEST_HELM ?? 'helm';
const project = makeProject();
const packages = path.join(project, 'dist/packages');
const write = (name, text) => writeFileSync(path.join(project, name), text);
const shell = (script) => run(project, 'bash', '-ec', script);
const blockWith = (page, text) => codeBlocksOf(page).find(({ code }) => code.includes(text)).code;
/** The manual's line that installs a file. */
const installLine = (file) =>
  blockWith('docs/install.md', 'spool-client-')
    .split('\n')
    .find((line) => line.includes(file));
let access: { url: string; apiKey: string };

/** Runs a command that gets the address, the key and a queue with one task, and returns the task's result. */
const resultOf = async (queue, command) => {
  const headers = { authorization: `Bearer ${access.apiKey}`, 'content-type': 'application/json' };
  const call = async (method, route, body?) =>
    (
      await fetch(`${access.url}/v1/${route}`, { method, headers, body: body && JSON.stringify(body) })
    ).json();
  await call('PUT', `queues/${queue}`, {});
  const { id } = await call('POST', `queues/${queue}/tasks`, { type: 'double', payload: 21 });
  await shell(
    `export SPOOL_URL=${access.url} SPOOL_API_KEY=${access.apiKey} QUEUE=${queue} TASK=${id}; ${command}`,
  );
  return (await call('GET', `tasks/${id}`)).result;
};

beforeAll(async () => {
  // The destination may be a link, and a company's settings may name another repository.
  mkdirSync(path.dirname(packages));
  mkdirSync(path.join(project, 'real'));
  symlinkSync('../real', packages);
  const company = '-DaltReleaseDeploymentRepository=company::file:///dev/null/company';
  writeFileSync(path.join(packages, 'notes.txt'), 'Not a package.');
  await run(
    root,
    'bash',
    '-ec',
    `PATH="$PATH:${path.dirname(helm)}" MAVEN_OPTS="$MAVEN_OPTS ${company}" npm run package -- --all "${packages}"`,
  );
  const server = makeProject();
  await run(server, 'npm', 'install', '--prefer-offline', path.join(packages, `spool-${version}.tgz`));
  const port = await findFreePort();
  writeFileSync(path.join(server, 'spool.env'), `PORT=${port}\n`);
  await start(server);
  const { apiKey } = JSON.parse(readFileSync(path.join(server, '.data/first-credentials.json'), 'utf8'));
  access = { url: `http://127.0.0.1:${port}`, apiKey };
});
afterAll(stopAll);

it('has a checksum for each file that it has built, and keeps other files', async () => {
  const checked = (await run(packages, 'sha256sum', '--check', 'SHA256SUMS')).match(/^\S+(?=: OK$)/gm);
  expect(checked).toHaveLength(8);
  expect(new Set(readdirSync(packages))).toEqual(new Set([...checked, 'SHA256SUMS', 'maven', 'notes.txt']));
});

it('works a task with the client, the NestJS module and the command line', async () => {
  await shell(['spool-client-', 'spool-nestjs-', 'spool-cli-'].map(installLine).join('\n'));
  write(
    'client.mjs',
    `import { SpoolClient, Worker } from '@spool/client';
     const { SPOOL_URL: url, SPOOL_API_KEY: apiKey, QUEUE: queue, TASK: id } = process.env;
     export const client = new SpoolClient({ url, apiKey });
     export const untilDone = async () => {
       while ((await client.tasks.get(id)).state !== 'COMPLETED') await new Promise((go) => setTimeout(go, 50));
     };
     if (queue === 'node') {
       const worker = new Worker({ client, queue, handlers: ({ payload }) => 2 * payload });
       await worker.start();
       await untilDone();
       await worker.stop();
     }`,
  );
  write(
    'nest.mjs',
    `import { Module } from '@nestjs/common';
     import { NestFactory } from '@nestjs/core';
     import { OnTask, Processor, SpoolModule } from '@spool/nestjs';
     import { untilDone } from './client.mjs';
     const { SPOOL_URL: url, SPOOL_API_KEY: apiKey, QUEUE: queue } = process.env;
     class Doubler { double({ payload }) { return 2 * payload; } }
     OnTask('double')(Doubler.prototype, 'double', Object.getOwnPropertyDescriptor(Doubler.prototype, 'double'));
     Processor(queue)(Doubler);
     class Shop {}
     Module({ imports: [SpoolModule.forRoot({ url, apiKey })], providers: [Doubler] })(Shop);
     const shop = await NestFactory.createApplicationContext(Shop);
     await untilDone();
     await shop.close();`,
  );
  expect(await resultOf('node', 'node client.mjs')).toBe(42);
  expect(await resultOf('nest', 'node nest.mjs')).toBe(42);
  const work = `node_modules/.bin/spool --url "$SPOOL_URL" work cli --exec 'echo 42' --until-empty`;
  expect(await resultOf('cli', work)).toBe(42);
});

it('works a task with the wheel', async () => {
  await shell(`python3 -m venv .venv; . .venv/bin/activate; ${installLine('.whl')}`);
  write(
    'work.py',
    `import os, time
from spool import Client, Worker
client = Client(os.environ["SPOOL_URL"])
worker = Worker(os.environ["QUEUE"], client=client)
worker.handler("double")(lambda task: 2 * task.payload)
with worker:
    while client.get_task(os.environ["TASK"]).state != "COMPLETED":
        time.sleep(0.05)
`,
  );
  expect(await resultOf('python', '.venv/bin/python work.py')).toBe(42);
});

it('works a task with the Java library, and resolves the starter from the same folder', async () => {
  const pom = blockWith('docs/guides/java.md', '<project');
  const starter = blockWith('docs/guides/spring-boot.md', 'spool-spring-boot-starter');
  write('pom.xml', pom.replace('<dependencies>', `<dependencies>${starter}`));
  // An empty local repository cannot have a Spool from an earlier build.
  await shell(`(HOME="$PWD"; ${installLine('maven')}
    ); mvn -B -q -Dmaven.repo.local=.m2/repository dependency:copy-dependencies`);
  expect(readdirSync(path.join(project, 'target/dependency'))).toContain(
    `spool-spring-boot-starter-${version}.jar`,
  );
  write(
    'Work.java',
    `import dev.spool.client.*;
     public class Work {
       public static void main(String[] args) throws Exception {
         var client = SpoolClient.builder().url(System.getenv("SPOOL_URL")).build();
         client.worker(System.getenv("QUEUE")).handle("double", Integer.class, task -> 2 * task.payload()).start();
         while (client.getTask(System.getenv("TASK")).orElseThrow().state() != TaskState.COMPLETED) Thread.sleep(50);
         System.exit(0);
       }
     }`,
  );
  expect(await resultOf('java', 'java -cp "target/dependency/*" Work.java')).toBe(42);
});

it('has the Maven repository as an archive too', async () => {
  const unpacked = makeProject();
  copyFileSync(path.join(packages, `spool-maven-${version}.zip`), path.join(unpacked, 'maven.zip'));
  await run(unpacked, 'jar', '--extract', '--file', 'maven.zip');
  expect(await run(unpacked, 'diff', '-r', 'maven', path.join(packages, 'maven'))).toBe('');
});

it("has a chart of this version, and the server's OpenAPI document", async () => {
  const values =
    'image.repository=registry.example/spool,publicUrl=https://spool.example,trustedProxies=10.0.0.0/8';
  const chart = path.join(packages, `spool-chart-${version}.tgz`);
  expect(await run(project, helm, 'template', 'shop', chart, '--set', values)).toContain(
    `registry.example/spool:${version}`,
  );
  const served = await fetch(`${access.url}/openapi.json`, {
    headers: { authorization: `Bearer ${access.apiKey}` },
  });
  expect(JSON.parse(readFileSync(path.join(packages, `spool-openapi-${version}.json`), 'utf8'))).toEqual(
    await served.json(),
  );
});

it('names every missing tool before it builds anything', () => {
  const options = { cwd: root, env: { PATH: project }, encoding: 'utf8' } as const;
  const { status, stderr } = spawnSync(
    process.execPath,
    ['tools/package/pack.ts', '--all', packages],
    options,
  );
  expect(status).toBe(1);
  expect(stderr).toMatch(/--all needs these tools.*Python.*JDK.*Maven.*Helm/s);
});
