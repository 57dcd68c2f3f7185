import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { jsonOf, parseExact } from '../../exact-numbers.js';
import { ApplyFile } from './apply-file.js';
import { toJson, toYaml } from './export.js';
import { readQueues } from '../queues/queues-apply.js';
import { readSchedules } from '../schedules/schedules-file.js';

const read = (text: string) => {
  const file = new ApplyFile(text, 'f', ['queues', 'schedules'], {
    TOKEN: 's3cret\n',
    URL: 'https://shop.example/',
    EMPTY: '',
    UNEXPANDED: '${TOKEN}',
  });
  const [entry] = [...readQueues(file), ...readSchedules(file)];
  return { settings: entry?.settings, issues: file.issues, warnings: file.warnings };
};
const withHeader = (value: string) =>
  read(`queues:\n  q:\n    push:\n      url: { env: URL }\n      headers:\n        Key: ${value}`);
const withTask = (task: string) =>
  read(`schedules: { s: { queue: 7, task: ${task}, specs: [{ everyMs: 1h }] } }`);

describe('A large file', () => {
  const entries = (count: number, entry: unknown) =>
    Object.fromEntries(Array.from({ length: count }, (_, index) => [`name${index}`, entry]));

  it.each([
    ['YAML', toYaml],
    ['JSON', (value: unknown) => JSON.stringify(value, null, 2)],
  ])('has room for 1,000 queues and 5,000 schedules, as an export in %s has them', (_, write) => {
    const queue = {
      maxAttempts: 3,
      backoff: { initialMs: 5_000 },
      deadLetter: { mode: 'forward', queue: 'parked' },
    };
    const task = { type: 'report', threadId: 'customer', tags: ['a', 'b'], payload: entries(12, 'a value') };
    const schedule = { queue: 'name1', task, specs: [{ cron: '0 3 * * *', timeZone: 'Europe/Berlin' }] };
    const text = write({ queues: entries(1_000, queue), schedules: entries(5_000, schedule) });
    const file = new ApplyFile(text, 'f', ['queues', 'schedules']);
    expect([readQueues(file).length, readSchedules(file).length, file.issues]).toEqual([1_000, 5_000, []]);
  });

  it('shows its first 100 issues and warnings', () => {
    const lines = Array.from({ length: 200 }, (_, index) => `  q${index}: wrong #1\n`);
    const { issues, warnings } = read(`queues:\n${lines.join('')}`);
    expect(issues.slice(100)).toEqual(['The file has more issues. Only the first 100 are shown.']);
    expect(warnings.slice(100)).toEqual(['The file has more warnings. Only the first 100 are shown.']);
  });

  it('shortens a long message', () => {
    expect(withTask(`{ payload: 1, priority: 1${'0'.repeat(5_000)} }`).issues[0]).toHaveLength(4_001);
  });

  it('has one issue for an entry with more than 10,000 values outside its payload', () => {
    const values = `[${'[],'.repeat(10_000)}]`;
    expect(withTask(`{ payload: ${values} }`).issues).toEqual([]);
    expect(withTask(`{ payload: 1, tags: ${values} }`).issues).toEqual([
      'f: line 1: schedule s: It has more than 10,000 values outside a payload.',
    ]);
  });
});

describe('A file of queues and schedules', () => {
  it('may have durations, and numbers for texts, but not within a payload', () => {
    expect(
      read(
        'queues: { q: { maxAttempts: "3", maxRunMs: 30s, limits: { perKey: { rate: { tasks: 1, perMs: 1m } } } } }',
      ).settings,
    ).toMatchObject({
      maxAttempts: 3,
      maxRunMs: 30_000,
      limits: { perKey: { rate: { perMs: 60_000 } } },
    });
    expect(
      withTask('{ threadId: 1.10, tags: vip, payload: { waitMs: 1s, type: 1, url: { env: URL } } }').settings,
    ).toMatchObject({
      queue: '7',
      specs: [{ everyMs: 3_600_000 }],
      task: { threadId: '1.10', tags: ['vip'], payload: { waitMs: '1s', type: 1, url: { env: 'URL' } } },
    });
    expect(read('queues: { q: { maxRunMs: soon } }').issues).toEqual([expect.stringContaining('maxRunMs: ')]);
  });

  it.each([
    ['{ env: TOKEN }', 's3cret'],
    ["{ env: TOKEN, prefix: 'Bearer ' }", 'Bearer s3cret'],
    ['2.0', '2.0'],
    ['pa$$word', 'pa$$word'],
  ])('reads the header %s', (written, Key) => {
    expect(withHeader(written)).toMatchObject({
      settings: { push: { url: 'https://shop.example/', headers: { Key } } },
      warnings: [],
    });
  });

  it.each([
    ['{ env: MISSING }', 'MISSING is not set'],
    ['{ env: EMPTY }', 'EMPTY is not set, or empty'],
    ['{ env: $TOKEN }', 'without "$"'],
    ['Bearer ${TOKEN}', 'does not expand ${NAME}. To read the environment'],
    ['"${TOKEN:-a}"', 'does not expand'],
    ['>-\n          ${TOKEN}', 'does not expand'],
    ['{ env: UNEXPANDED }', 'that nothing has expanded'],
    ['{ file: a }', 'This must be a string, { env: NAME }'],
  ])('refuses the header %s', (written, issue) => {
    expect(withHeader(written).issues).toEqual([expect.stringContaining(issue)]);
  });

  it.each(['$TOKEN', 'Bearer %TOKEN%', 'Bearer {{ token }}'])('keeps %s, with a warning', (Key) => {
    expect(withHeader(Key)).toMatchObject({
      settings: { push: { headers: { Key } } },
      warnings: [
        expect.stringMatching(
          /^f: line 6: queue q: push.headers.Key: Variables in a string .* \{ env: TOKEN \}/,
        ),
      ],
    });
  });

  it('keeps a variable in a payload, in single quotes and through an export, and refuses it elsewhere', () => {
    const task = { type: '${TYPE}', payload: { to: '${MAIL}' } };
    const kept = { settings: { task }, issues: [], warnings: [] };
    expect(withTask(`{ type: '\${TYPE}', payload: { to: "\${MAIL}" } }`)).toMatchObject(kept);
    for (const write of [toYaml, toJson])
      expect(
        read(write({ schedules: { s: { queue: 'q', task, specs: [{ cron: '@daily' }] } } })),
      ).toMatchObject(kept);
    expect(withHeader("'${TOKEN}'").settings).toMatchObject({ push: { headers: { Key: '${TOKEN}' } } });
    expect(withTask('{ payload: 1, tags: [a, "${TAG}"] }').issues).toEqual([
      expect.stringContaining('task.tags.1: Spool does not expand'),
    ]);
    expect(() => withTask('{ payload: 1, type: ${TYPE} }')).toThrow('does not expand');
  });

  it.each(['1h30m', '1.5h', '90 min'])('names the form of a duration for %s', (everyMs) => {
    expect(
      read(`schedules: { s: { queue: q, task: { payload: 1 }, specs: [{ everyMs: ${everyMs} }] } }`).issues,
    ).toEqual([expect.stringMatching(/specs.0.everyMs: .* one unit, such as .*90m/)]);
  });

  it.each([
    [
      "specs: [{ cron: '@daily' }], timeZone: UTC",
      'timeZone: There is no such setting here. Write it as timeZone within an entry of specs.',
    ],
    ["specs: [{ cron: '@daily', timezone: UTC }]", 'Write it as timeZone within'],
    ["specs: [{ cron: '@daily' }, { timeZone: UTC }]", 'the same entry of "specs" as its "cron"'],
    ["specs: [{ cron: '@daily' }], threadId: a", 'Write it as task.threadId.'],
    ["specs: [{ cron: '@daily' }], colour: red", 'colour: There is no such setting.'],
  ])('names the place of the setting in %s', (settings, issue) => {
    expect(read(`schedules: { s: { queue: q, task: { payload: 1 }, ${settings} } }`).issues).toEqual([
      expect.stringContaining(issue),
    ]);
  });

  it('names what a file of several foreign documents lacks', () => {
    expect(() => read('kind: Service\n---\nkind: Deployment\n')).toThrow(
      'line 1: The file must have "queues" or "schedules"',
    );
  });
});

describe('The numbers of a schedule', () => {
  it('keep any spelling through an export', async () => {
    const number = fc.stringMatching(/^-?(0|[1-9]\d{0,25})(\.\d{1,25})?([eE][+-]?\d{1,3})?$/);
    const property = fc.property(number, (text) => {
      const payload = `{"a":[${text},"${text}"],"b":${text}}`;
      const s = {
        queue: 'q',
        exactNumbers: true,
        task: { payload: parseExact(payload) },
        specs: [{ cron: '@daily' }],
      };
      const { settings, ...others } = read(toYaml({ schedules: { s } }));
      expect(others).toEqual({ issues: [], warnings: [] });
      expect(jsonOf(settings)).toContain(payload);
    });
    const examples = [
      '1234567',
      '1.0',
      '-0',
      '1e+9',
      '9223372036854775807',
      '9999999999999.99999',
      '9'.repeat(33),
    ];
    await fc.assert(property, { examples: examples.map((text): [string] => [text]) });
  });

  it('are exact behind aliases and merge keys, and only in the payload', () => {
    const { settings } = withTask(
      '{ priority: &p 2.0, payload: [*p, &m { a: -.50 }, { <<: *m }, 5.] }, exactNumbers: true',
    );
    expect(jsonOf(settings)).toContain('[2.0,{"a":-0.50},{"a":-0.50},5.0]');
    expect(settings).toMatchObject({ task: { priority: 2 } });
  });

  it.each([
    ['more digits', '{ payload: { price: 123456789.123456789 } }'],
    ['more digits', '{ payload: 1, priority: 1.00000000000000000001 }, exactNumbers: true'],
    ['at most 1000 characters', `{ payload: ${'1'.repeat(1_001)} }, exactNumbers: true`],
    ['true or false', '{ payload: 1.0 }, exactNumbers: yes'],
  ])('are refused with "%s"', (issue, task) => {
    expect(withTask(task).issues).toEqual([expect.stringContaining(issue)]);
  });
});
