// @slow It builds both libraries, and starts Spring Boot.
import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { codeBlocksOf, codeOf } from '@spool/test-bed/support/manual.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { buildTimeoutMs, builtJava, classpathOf, quickStart } from './java/maven.js';
import { setUpProcesses } from './java/processes.js';
import { inVenv, pythonEnvironment } from './python/venv.js';

const guide = 'docs/guides/changing-tasks.md';
const [java = '', spring = ''] = codeBlocksOf(guide).flatMap(({ language, code }) =>
  language === 'java' ? code : [],
);
const send = 'static String send(List<String> recipients) { return String.join("+", recipients); }';
const javaWith = (module: string) => () => ['java', ...quickStart, '-cp', classpathOf(module)];

const programs = [
  {
    file: 'messages.py',
    build: pythonEnvironment,
    command: () => [inVenv('python')],
    source: [
      'from dataclasses import dataclass',
      'from spool import Task, Worker',
      'worker = Worker("messages")',
      'send = "+".join',
      codeOf(guide, 'python'),
      'worker.run()',
    ].join('\n'),
  },
  {
    file: 'Plain.java',
    build: builtJava,
    command: javaWith('spool-client'),
    source: `import dev.spool.client.*;
      ${send}
      void main() throws Exception {
        var spool = SpoolClient.builder().build();
        ${java}
        Thread.currentThread().join();
      }`,
  },
  {
    file: 'messages/Spring.java',
    build: builtJava,
    command: javaWith('spring-boot-4-tests'),
    source: `package messages;
      import dev.spool.spring.SpoolHandler;
      import java.util.List;
      import org.springframework.boot.*;
      @org.springframework.boot.autoconfigure.EnableAutoConfiguration
      public class Spring {
        ${java.match(/^record .*/gm)?.join('\n')}
        ${send}
        ${spring}
        public static void main(String[] args) throws Exception {
          Thread.currentThread().setContextClassLoader(Spring.class.getClassLoader());
          var application = new SpringApplication(Spring.class);
          application.setWebApplicationType(WebApplicationType.NONE);
          application.run();
          Thread.currentThread().join();
        }
      }`,
  },
];

describe.each(programs)('The guide on changing tasks, in $file,', ({ file, build, command, source }) => {
  const spool = setUpSpool({ atEnd: expectConsistent });
  const folder = setUpFolder();
  const start = setUpProcesses();
  beforeAll(build, buildTimeoutMs);

  it('handles both types, accepts an added field, and lets a payload of the wrong shape die', async () => {
    const client = new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
    await client.queues.put('messages');
    const { tasks } = await client.tasks.enqueueBatch(
      'messages',
      [
        { type: 'mail', payload: { to: 'ann', added: 1 } },
        { type: 'mail', payload: { to: ['ann', 'bob'] } },
        { type: 'notify', payload: { recipients: ['ann', 'bob'] } },
      ].map((task) => ({ ...task, threadId: 'ann' })),
    );
    await mkdir(path.dirname(`${folder()}/${file}`), { recursive: true });
    await writeFile(`${folder()}/${file}`, source);
    const [program = '', ...options] = command();
    const worker = start([program, ...options, `${folder()}/${file}`], {
      SPOOL_URL: spool.url,
      SPOOL_API_KEY: spool.apiKey,
    });
    const read = () => Promise.all(tasks.map(({ id }) => client.tasks.get(id)));
    await worker.until('the last task', async () => (await read()).at(-1)?.state === 'COMPLETED');
    expect(await read()).toMatchObject([
      { result: 'ann' },
      { state: 'DEAD', attempt: 1 },
      { result: 'ann+bob' },
    ]);
  }, 120_000);
});
