import { cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeAll, describe, expect, it } from '@jest/globals';
import type { Queue } from '@spool/contracts';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { inRepository } from '@spool/test-bed/support/manual.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { buildTimeoutMs, type Command, installed, java, python, run } from './programs.js';
import { setUpProxies } from './proxy.js';

const spool = setUpSpool({ environment: { SPOOL_PUSH_ALLOW: '127.0.0.0/8' }, atEnd: expectConsistent });
const folder = setUpFolder();
const startProxy = setUpProxies();

const document = () => path.join(folder(), 'openapi.json');
const source = (file: string) => inRepository(`tools/testing/languages/${file}`);
const generate = (cwd: string, language: string) =>
  run(cwd, [
    ...java,
    '-jar',
    installed('openapi-generator-cli.jar'),
    'generate',
    '-g',
    language,
    '-i',
    document(),
  ]);

/** Each generates and compiles a client in a folder, with default options, and returns the command that uses it. */
const generators: Record<string, (cwd: string) => Promise<Command>> = {
  'openapi-generator for Python': async (cwd) => {
    await generate(cwd, 'python');
    return [python, source('python/openapi_generator.py')];
  },
  'openapi-python-client': async (cwd) => {
    // It leaves out what it cannot read, with a warning.
    await run(cwd, ['openapi-python-client', 'generate', '--path', document(), '--fail-on-warning']);
    await cp(path.join(cwd, 'spool-client'), cwd, { recursive: true });
    await run(cwd, [python, '-m', 'compileall', '-q', 'spool_client']);
    return [python, source('python/openapi_python.py')];
  },
  'openapi-generator for Java': async (cwd) => {
    await generate(cwd, 'java');
    const listLibraries = 'org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath';
    await run(cwd, ['mvn', '-B', '-q', 'compile', listLibraries, '-Dmdep.outputFile=libraries']);
    const libraries = await readFile(path.join(cwd, 'libraries'), 'utf8');
    return [...java, '-cp', ['target/classes', libraries].join(path.delimiter), source('java/Calls.java')];
  },
  'oapi-codegen': async (cwd) => {
    await cp(source('go'), cwd, { recursive: true });
    const options = ['-generate', 'types,client', '-package', 'spool', '-o', 'spool/client.go'];
    await run(cwd, [installed('oapi-codegen'), ...options, document()]);
    await run(cwd, ['go', 'build', '-buildvcs=false', '-gcflags=clients/...=-N -l', '-o', 'calls']);
    return [path.join(cwd, 'calls')];
  },
};

/** No setting has its default. */
const settingsWith = (url: string, deadLetterQueue: string) => ({
  maxAttempts: 3,
  backoff: { type: 'fixed', initialMs: 7, factor: 3, maxMs: 70, jitter: 0.5 },
  keepaliveTimeoutMs: 7_000,
  maxRunMs: 50_000,
  deadLetter: { mode: 'forward', queue: deadLetterQueue },
  retention: { completedMs: 7, deadMs: 8, cancelledMs: 9 },
  dedupWindowMs: 7,
  ordering: 'fair',
  retryOrder: 'block',
  onDeath: 'hold',
  limits: { maxInProgress: 7, rate: { tasks: 7, perMs: 70, burst: 3 }, perKey: { maxInProgress: 2 } },
  breaker: { minAttempts: 7, failureRatio: 0.7, rampMs: 7, refundAttempts: false, errorTypes: ['Timeout'] },
  inheritPriority: true,
  lookahead: 7,
  push: { url, timeoutMs: 7_000, graceMs: 7, concurrency: 7, headers: { 'X-Shop': 'north' } },
  threadScope: 'queue',
  description: 'Kept',
});

const asLaterVersion = (body: string): string =>
  JSON.stringify({ ...JSON.parse(body), state: 'ARCHIVED', archive: { shelf: 7 } });

beforeAll(async () => {
  await writeFile(document(), JSON.stringify((await spool.call('GET', '/openapi.json')).body));
});

describe.each(Object.entries(generators))('The client of %s', (_, build) => {
  let seen: Record<string, unknown>;
  let before: Queue;
  let after: Queue;

  beforeAll(async () => {
    const queue = freshName('generated');
    const cwd = path.join(folder(), queue);
    await mkdir(cwd);
    const command = await build(cwd);
    const later = await startProxy(spool.url, { rewrite: asLaterVersion });
    await spool.call('PUT', `/v1/queues/${queue}`, { maxRunMs: 50_000 });
    before = (await spool.call<Queue>('PUT', `/v1/queues/${queue}-settings`, settingsWith(later.url, queue)))
      .body;
    const output = await run(cwd, command, {
      PYTHONPATH: cwd,
      SPOOL_URL: spool.url,
      SPOOL_LATER_URL: later.url,
      SPOOL_API_KEY: spool.apiKey,
      SPOOL_QUEUE: queue,
    });
    seen = JSON.parse(output);
    after = (await spool.call<Queue>('GET', `/v1/queues/${queue}-settings`)).body;
  }, buildTimeoutMs);

  it('takes a task through its life', () => {
    expect(seen).toMatchObject({
      deduplicated: true,
      keepalive: 'ok',
      failure: 'dead',
      restarts: ['ok', 'already_restarted'],
      result: { invoice: 7 },
    });
  });

  it('reads a queue with maxRunMs', () => {
    expect(seen['maxRunMs']).toBe(50_000);
  });

  it('reads a response with a member and a value of a later version', () => {
    expect(seen['laterState']).toBe('ARCHIVED');
  });

  it('changes only the settings that a patch names', () => {
    const { version: _version, updatedAt: _updatedAt, countedAt: _countedAt, ...kept } = before;
    expect(after).toMatchObject({
      ...kept,
      maxAttempts: 9,
      breaker: { ...before.breaker, minAttempts: 9 },
      limits: { ...before.limits, maxInProgress: 9 },
      push: { ...before.push, concurrency: 9 },
    });
  });
});
