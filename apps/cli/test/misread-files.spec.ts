// @slow It starts many processes for rare mistakes.
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { commandLineOf } from './support/command-line.js';

const spool = setUpSpool({ environment: { SPOOL_PUSH_ALLOW: 'shop.invalid' } });
const folder = setUpFolder();

/** Runs a command whose last argument is a file with the text. */
const dryRun = async (command: string, text: string) => {
  const file = path.join(folder(), freshName('input'));
  await writeFile(file, text);
  const { code, stderr } = await commandLineOf(spool).run([...command.split(' '), file, '--dry-run']);
  return { code, stderr: stderr.replaceAll(`${file}: `, '') };
};

describe('spool enqueue', () => {
  it('sends nothing of an input that is not UTF-8', async () => {
    const [queue, file] = [freshName('queue'), path.join(folder(), freshName('input'))];
    await writeFile(file, `${`"${'x'.repeat(100)}"\n`.repeat(2_000)}"Müller"\n`, 'latin1');
    for (const input of [
      ['--file', file],
      ['--file', file, '--keep-going'],
      ['1', '"M\ufffdller"'],
    ])
      expect(await commandLineOf(spool).run(['enqueue', queue, ...input])).toMatchObject({
        code: 2,
        stderr: expect.stringContaining('save it as UTF-8'),
      });
    expect((await spool.call('GET', `/v1/queues/${queue}`)).status).toBe(404);
  });

  const withCustomers = (...customers: string[]) =>
    dryRun(
      'enqueue q --rows --thread-from customer --file',
      `customer;sum\n${customers.map((customer) => `${customer};1\n`).join('')}`,
    );

  it.each([
    ...['1042.0', '1,042', '1.042', '1042,00', '1,042.00', '1.042,0', '1 042', '1\u202f042', "1'042"]
      .concat('01042', '+1042', "'1042", '1.042e3')
      .map((spelling) => ['1042', spelling]),
    ['1,042', '1042.0'],
    ['12,34,567', '1234567'],
    ['-1.5', '-1,50'],
    ['0', '0.0'],
  ])('warns that %s and %s become two threads', async (first, second) => {
    expect(await withCustomers(first, '7', second)).toEqual({
      code: 0,
      stderr: expect.stringContaining(`"${first}" (line 2) and "${second}" (line 4)`),
    });
  });

  it('says nothing of different numbers', async () => {
    const long = ['1541815603606036481', '1541815603606036482'];
    expect(
      await withCustomers('1042', '1042', '-1042', '10420', '104.2', '10.42', '1.0.42', 'c1042', ...long),
    ).toEqual({ code: 0, stderr: 'Line 1 is the header: customer, sum.\n' });
  });

  it('names ten numbers with several spellings, and says that there are more', async () => {
    const { stderr } = await withCustomers(
      ...Array.from({ length: 30 }, (_, n) => [`${n}`, `${n}.0`]).flat(),
    );
    expect(stderr.match(/look like the same number/g)).toHaveLength(10);
    expect(stderr).toContain('More numbers');
  });

  it.each(['threadId', 'limitKey', 'dedupKey'])(
    'warns of the spellings of %s in whole tasks',
    async (name) => {
      const { stderr } = await dryRun('enqueue q --tasks --file', `payload,${name}\n1,7\n1,7.0\n`);
      expect(stderr).toContain(`${name} "7" (line 2) and "7.0" (line 3)`);
    },
  );

  it.each([
    ['--array --file', '[1,\n2,\n]', 'remove the extra comma'],
    ['--array --file', '[1,,2]', 'remove the extra comma'],
    ['--array --file', '[{"a":[1,]}]', 'trailing comma'],
    ['--array --file', '[\r1,\r{"a":1,\r}]', '(line 3): JSON does not allow a trailing comma'],
    ['--file', '{"a":",]",}', 'trailing comma'],
    ['--file', '{"a":1},\n{"a":2}', 'trailing comma'],
    ['--file', '{"a":1}\r{"a":2}\r', 'line 1: Lines must end with LF'],
    ['--file', '1\r[2,3]\r', 'line 1: Lines must end with LF'],
    ['--file', '[1]\r2\r', 'line 1: Lines must end with LF'],
    ['--tasks --file', '{"payload":1}\r{"payload":2}', 'line 1: Lines must end with LF'],
  ])('%s names the cause in %j', async (options, text, cause) => {
    expect(await dryRun(`enqueue q ${options}`, text)).toEqual({
      code: 2,
      stderr: expect.stringContaining(cause),
    });
  });

  it('names CR line ends in a file that is too long for one line', async () => {
    expect((await dryRun('enqueue q --file', '{"a":1}\r'.repeat(600_000))).stderr).toContain('CR alone');
  });

  it('takes a CR within a line as white space', async () => {
    expect(await dryRun('enqueue q --file', '{"id":5\r}\r\r\n')).toEqual({ code: 0, stderr: '' });
  });
});

describe('spool apply', () => {
  const withTask = (task: string) =>
    dryRun(
      'apply',
      `x-a: &a { version: &v 1.10 }\nqueues: { q: }\nschedules:\n  s:\n    queue: q\n    specs: [{ everyMs: 1h }]\n    task:\n      ${task}\n`,
    );

  it.each([
    ['payload: { version: 1.10 }', 'task.payload.version: YAML reads 1.10 as the number 1.1.'],
    ['payload: [[2.0]]', 'YAML reads 2.0 as the number 2.'],
    ['payload: 12e3', 'YAML reads 12e3 as the number 12000.'],
    ['payload: { <<: *a }', 'YAML reads 1.10 as the number 1.1.'],
    ['{ payload: 1, maxAttempts: 1.000 }', 'YAML reads 1.000 as the number 1.'],
    ['payload: Orders #1', 'line 8: YAML reads the rest of this line as a comment'],
    ['payload: Orders # 1', 'as a comment'],
    ['payload: see (order #88) there', 'as a comment'],
    ['payload: #ff0000', 'as a comment'],
    ['payload: { sum: 1,500 }', 'line 8: A comma ends a value'],
  ])('warns of %s', async (task, warning) => {
    expect(await withTask(task)).toEqual({ code: 0, stderr: expect.stringContaining(warning) });
  });

  it.each([
    ["type: 'Orders #1' #note", '"Orders #1"'],
    ['type: Orders#1 # a note', '"Orders#1"'],
    ['priority: 1 #note', '"priority":1'],
    ['threadId: *v', '"1.10"'],
  ])('shows %s without a warning', async (task, shown) => {
    const { stderr } = await withTask(`${task}\n      payload: 1.5`);
    expect(stderr).toMatch(/^\+ queue q\n/);
    expect(stderr).toContain(shown);
  });

  it('shows the settings of a new queue, without its secrets', async () => {
    const { stderr } = await dryRun(
      'apply',
      `queues:
  q:
    backoff: { initialMs: 5s }
    push:
      url: https://shop.invalid/?key=s3cret
      headers:
        Key: s3cret #s3cret`,
    );
    expect(stderr).toContain('line 7: YAML reads the rest');
    expect(stderr).toMatch(/\+ queue q\n {4}backoff.initialMs: 5000\n {4}push: .*shop.invalid/);
    expect(stderr).not.toContain('s3cret');
  });
});
