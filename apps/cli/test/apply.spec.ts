// @slow It starts many programs.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, it, jest } from '@jest/globals';
import { QueuesService } from '@spool/api/features/queues/queues.service.js';
import { SchedulesService } from '@spool/api/features/schedules/schedules.service.js';
import { forAllTests, setUpSpool } from '@spool/test-bed/support/spool.js';
import { commandLine, commandLineOf } from './support/command-line.js';

const environment = { SPOOL_PUSH_ALLOW: '127.0.0.1', SPOOL_REDACTED_PATHS: '/card' };
const spool = setUpSpool({ environment });
const other = setUpSpool({ environment });
const folder = forAllTests(
  () => mkdtemp(path.join(tmpdir(), 'spool-apply-')),
  (made) => rm(made, { recursive: true }),
);

const applyWith = async (variables: Record<string, string>, text: string, ...options: string[]) => {
  const file = path.join(folder(), 'spool.yaml');
  await writeFile(file, text);
  const cli = commandLine({ SPOOL_URL: spool.url, SPOOL_API_KEY: spool.apiKey, ...variables });
  const { code, stdout, stderr } = await cli.run(['apply', file, ...options]);
  const lines = stderr
    .replaceAll(`spool: ${file}: `, '')
    .replaceAll(`${file}: `, '')
    .split('\n')
    .slice(0, -1);
  return { code, stdout, lines };
};
const applyTo = (target: typeof spool, text: string, ...options: string[]) =>
  applyWith({ SPOOL_URL: target.url, SPOOL_API_KEY: target.apiKey }, text, ...options);
const keyWith = async (request: object) => ({
  SPOOL_API_KEY: (await spool.call<{ key: string }>('POST', '/v1/api-keys', { name: 'apply', ...request }))
    .body.key,
});
const apply = (text: string, ...options: string[]) => applyTo(spool, text, ...options);
const exported = (...queues: string[]) => commandLineOf(spool).run(['export', ...queues]);

const shop = `queues:
  orders:
    maxAttempts: 3
    deadLetter:
      mode: forward
      queue: parked
    backoff:
      initialMs: 5000
  parked: {}
schedules:
  nightly:
    queue: orders
    task:
      type: report
      payload:
        zip: "01234"
    specs:
      - cron: "*/30 2 * * *"
        timeZone: Europe/Berlin
`;

describe('spool apply', () => {
  it('shows, makes and exports queues and schedules, and prunes in an order that Spool accepts', async () => {
    const created = [
      '+ queue parked',
      '+ queue orders',
      '    maxAttempts: 3',
      '    backoff.initialMs: 5000',
      '    deadLetter.mode: "forward"',
      '    deadLetter.queue: "parked"',
      '+ schedule nightly',
      '    queue: "orders"',
      '    task: {"type":"report","payload":"(given)"}',
      '    specs: [{"cron":"*/30 2 * * *","timeZone":"Europe/Berlin"}]',
    ];
    expect(await apply(shop, '--dry-run')).toEqual({
      code: 0,
      stdout: '3 changes would be applied.\n',
      lines: created,
    });
    expect((await exported()).stdout).toBe('queues: {}\nschedules: {}\n');
    expect(await apply(shop, '--yes')).toMatchObject({ code: 0, lines: created });
    expect(await exported()).toEqual({ code: 0, stdout: shop, stderr: '' });
    expect(await apply(shop, '--prune')).toEqual({ code: 0, stdout: '0 changes applied.\n', lines: [] });
    expect(await applyTo(other, shop, '--yes')).toMatchObject({ code: 0, lines: created });

    const reversed = 'queues:\n  parked: { deadLetter: { mode: forward, queue: orders } }\n  orders:\n';
    expect((await apply(reversed, '--yes', '--prune')).lines).toEqual([
      '~ queue orders',
      '    maxAttempts: 3 -> 5',
      '    backoff.initialMs: 5000 -> 1000',
      '    deadLetter.mode: "forward" -> "retain"',
      '    deadLetter.queue: "parked" -> none',
      '~ queue parked',
      '    deadLetter.mode: "retain" -> "forward"',
      '    deadLetter.queue: none -> "orders"',
    ]);
    expect((await apply('queues: {}', '--yes', '--prune')).lines[0]).toContain(
      'which has the schedule nightly',
    );
    expect(await apply('queues: {}\nschedules: {}', '--yes', '--prune')).toMatchObject({
      code: 0,
      lines: ['- schedule nightly', '- queue parked', '- queue orders'],
    });
  });

  it('names every issue at its line before it changes anything', async () => {
    await apply('queues: { busy: {} }', '--yes');
    await spool.call('POST', '/v1/queues/busy/tasks', { payload: 1 });
    expect(await apply('queues:\n  good: {}\n  bad:\n    maxAtempts: 1\n', '--yes')).toMatchObject({
      code: 2,
      lines: [expect.stringMatching(/^line 4: queue bad: maxAtempts: /), 'spool: Nothing was changed.'],
    });
    const wrong = `queues:
  good: {}
  lost: { deadLetter: { mode: forward, queue: nosuch } }
  loop: { deadLetter: { mode: forward, queue: loop } }
  busy: { threadScope: queue }`;
    expect((await apply(wrong, '--yes')).lines).toEqual([
      expect.stringMatching(/^line 3: queue lost: deadLetter.queue: There is no queue "nosuch"/),
      expect.stringMatching(
        /^line 4: queue loop: deadLetter.queue: Forwarding to "loop" would create a cycle/,
      ),
      expect.stringMatching(/^line 5: queue busy: threadScope: /),
      'spool: Nothing was changed.',
    ]);
    expect((await apply('queues: { good: {} }', '--yes', '--prune')).lines[0]).toContain(
      'cannot delete queue busy',
    );
    expect((await apply('', '--yes', '--prune')).code).toBe(2);
    expect((await spool.call('GET', '/v1/queues/good')).status).toBe(404);
  });

  it('prints no secret, keeps hidden values here, and asks for them elsewhere', async () => {
    await apply('queues: { hooks: {} }', '--yes');
    const url = `${other.url}/nowhere`;
    const withSecrets = `queues:
  hooks: { push: { url: '${url}?key=s3cret', headers: { Authorization: s3cret } } }
schedules:
  charge: { queue: hooks, task: { payload: { card: 4111 } }, specs: [{ cron: '@yearly' }] }`;
    const applied = await apply(withSecrets, '--yes');
    const { stdout, stderr } = await exported('hooks');
    expect([applied.code, stderr.match(/^Warning/gm)?.length]).toEqual([0, 2]);
    expect(JSON.stringify([applied, stdout])).not.toMatch(/s3cret|4111/);

    for (const text of [stdout, withSecrets]) expect((await apply(text)).stdout).toBe('0 changes applied.\n');
    expect((await apply(withSecrets.replace('4111', '4242'), '--dry-run')).lines[0]).toBe(
      '~ schedule charge',
    );
    expect((await applyTo(other, stdout, '--yes')).lines).toEqual([
      expect.stringMatching(/queue hooks: push.url: .*Spool itself/),
      expect.stringContaining('queue hooks: push.url: There is no stored value'),
      expect.stringContaining('queue hooks: push.headers.Authorization: '),
      expect.stringContaining('schedule charge: task.payload: '),
      'spool: Nothing was changed.',
    ]);
  });
});

describe('The check of spool apply', () => {
  const pushing = (name: string, headers: string) =>
    `queues:\n  ${name}: { push: { url: '${other.url}/nowhere'${headers} } }\n`;
  const auditLog = async () => (await spool.call('GET', '/v1/audit')).body;

  it('finds what the service would refuse, also for a reader, and stores and audits nothing', async () => {
    const reader = await keyWith({ scopes: ['read'] });
    const before = await auditLog();
    const text = `queues:\n  fresh: {}\n  short: { maxRunMs: 30s, push: { url: '${other.url}' } }`;
    const lines = [
      expect.stringMatching(/^line 3: queue short: maxRunMs: .* 35000/),
      'spool: Nothing was changed.',
    ];
    expect(await apply(text, '--yes')).toMatchObject({ code: 2, lines });
    expect(await applyWith(reader, text, '--dry-run')).toMatchObject({ code: 2, lines });
    expect((await spool.call('GET', '/v1/queues/fresh')).status).toBe(404);
    expect(await auditLog()).toEqual(before);
  });

  it('finds what the key may not do', async () => {
    await apply(
      'queues: { team-dlq: {}, foreign: { deadLetter: { mode: forward, queue: team-dlq } } }',
      '--yes',
    );
    const team = await keyWith({ scopes: ['read', 'admin'], queues: ['team-*'], sharesThreads: false });
    const schedule = (queue: string) =>
      `  ${queue}: { queue: ${queue}, task: { payload: 1, threadId: t }, specs: [{ cron: '@yearly' }] }\n`;
    const text = `${pushing('team-a', '')}  team-b: { threadScope: queue }\n  alien: {}\nschedules:\n${schedule('team-a')}${schedule('team-b')}`;
    expect(await applyWith(team, text, '--yes', '--prune')).toMatchObject({
      code: 4,
      lines: [
        expect.stringContaining('queue team-a: push: Only an admin of every queue'),
        expect.stringContaining('queue alien: The API key has no access to this queue'),
        expect.stringContaining('schedule team-a: queue: This key may not use threads'),
        expect.stringContaining('cannot delete queue team-dlq. A queue that you have no access to forwards'),
        'spool: Nothing was changed.',
      ],
    });
  });

  it('shows a secret as a change only if it differs, and says which headers stay', async () => {
    const text = pushing('paid', ", headers: { Authorization: { env: TOKEN, prefix: 'Bearer ' }, Team: a }");
    expect((await applyWith({ TOKEN: 'one' }, text, '--yes')).code).toBe(0);
    expect(await apply(pushing('paid', ', headers: { Authorization: Bearer one, Team: a }'))).toEqual({
      code: 0,
      stdout: '0 changes applied.\n',
      lines: [],
    });
    expect((await applyWith({ TOKEN: 'two' }, text, '--yes')).lines).toEqual([
      '~ queue paid',
      '    push.headers.Authorization: "(hidden)" -> "(given)"',
    ]);
    expect(await apply(pushing('paid', ''))).toMatchObject({
      stdout: '0 changes applied.\n',
      lines: [
        expect.stringMatching(/^Warning: line 2: .* still sent: Authorization, Team\. .* headers: \{\}/),
      ],
    });
    expect((await apply(pushing('paid', ', headers: {}'), '--yes')).lines).toHaveLength(3);
    expect((await apply(pushing('paid', ''))).lines).toEqual([]);
  });

  it('takes a signing secret from the environment, and an export keeps it here and asks for it elsewhere', async () => {
    const [one, two] = ['a', 'b'].map((letter) => `whsec_${letter.repeat(32)}`);
    const text = pushing('signed', ', secret: { env: SECRET }');
    const stored = async () => (await spool.call('GET', '/v1/queues/signed/push/secret')).body;
    await applyWith({ SECRET: one }, text, '--yes');
    const { stdout: file } = await exported('signed');
    for (const same of [text, file])
      expect(await applyWith({ SECRET: one }, same)).toEqual({
        code: 0,
        stdout: '0 changes applied.\n',
        lines: [],
      });
    await apply(file.replace('signed:', 'signed:\n    maxAttempts: 2'), '--yes');
    expect(await stored()).toEqual({ secret: one, previousUntil: null });
    expect((await apply(file.replace('signed:', 'copy:'), '--yes')).lines[0]).toContain(
      'push.secret: There is no stored value',
    );

    const { lines } = await applyWith({ SECRET: two }, text, '--yes');
    expect(lines).toContainEqual(expect.stringMatching(/^ +push.secret: .* -> "\(given\)"$/));
    expect(await stored()).toEqual({ secret: two, previousUntil: expect.any(String) });
    const refused = await applyWith({ SECRET: 's3cret' }, text, '--yes');
    expect(refused.lines[0]).toContain('A signing secret is');
    expect(JSON.stringify([file, lines, refused])).not.toMatch(/aaaa|bbbb|s3cret/);
  });

  it.each([
    ['Bearer $TOKEN', {}],
    ['"bearer $(API_TOKEN_2)"', {}],
    ['$TOKEN', {}],
    ["{ env: TOKEN, prefix: 'Bearer ' }", { TOKEN: '$(TOKEN)' }],
  ])('does not store the unexpanded header %s', async (value, variables) => {
    const working = pushing('kept', ', headers: { Authorization: Bearer one }');
    await apply(working, '--yes');
    for (const name of ['kept', 'unborn']) {
      const text = pushing(name, `, headers: { Authorization: ${value} }`);
      const { code, lines } = await applyWith(variables, text, '--yes');
      expect([code, lines.at(-2)]).toEqual([
        2,
        expect.stringMatching(/push.headers.Authorization: .*nothing has expanded/),
      ]);
    }
    expect((await apply(working)).stdout).toBe('0 changes applied.\n');
  });

  it('stores other dollar signs and a quoted $NAME, and goes on applying a stored $NAME', async () => {
    const text = (key: string, team: string) =>
      pushing('dollars', `, headers: { Key: ${key}, Note: Prices in $USD, Word: $ecret, Team: ${team} }`);
    expect((await apply(text("'Bearer $ECRET'", 'a'), '--yes')).code).toBe(0);
    expect((await apply(text('Bearer $ECRET', 'a'))).stdout).toBe('0 changes applied.\n');
    const reader = await keyWith({ scopes: ['read'] });
    expect((await applyWith(reader, text('Bearer $ECRET', 'b'), '--dry-run')).code).toBe(0);
    expect((await apply(text('Bearer $ECRET', 'b'), '--yes')).stdout).toBe('1 change applied.\n');
  });

  it('gives a key that may not set a secret the same result for the right and a wrong value', async () => {
    const withSecret = (secret: string) =>
      `${pushing('guarded', `, headers: { Key: ${secret} }`)}schedules:\n  guarded: { queue: guarded, task: { payload: { card: ${secret} } }, specs: [{ cron: '@yearly' }] }`;
    await apply(withSecret('right'), '--yes');
    for (const [request, result] of [
      [{ scopes: ['read'] }, { code: 0, stdout: '2 changes would be applied.\n' }],
      [
        { scopes: ['read', 'admin'], queues: ['guarded'] },
        { code: 4, stdout: '' },
      ],
    ]) {
      const key = await keyWith(request);
      const right = await applyWith(key, withSecret('right'), '--dry-run');
      const wrong = await applyWith(key, withSecret('wrong'), '--dry-run');
      expect(right).toMatchObject(result);
      expect(JSON.stringify(wrong).replaceAll('wrong', 'right')).toBe(JSON.stringify(right));
    }
  });
});

it('An unchanged file needs no comparison by the server, but a payload that differs gets one', async () => {
  const file = (payload: string) =>
    `queues: { quiet: { maxAttempts: 2 } }\nschedules:\n  quiet: { queue: quiet, task: { payload: { a: ${payload} } }, specs: [{ everyMs: 1h }] }`;
  await apply(file('[]'), '--yes');
  const declarations = [QueuesService, SchedulesService].map(({ prototype }) =>
    jest.spyOn(prototype, 'declare'),
  );
  expect((await apply(file('[]'), '--dry-run')).stdout).toBe('0 changes would be applied.\n');
  expect(declarations.flatMap(({ mock }) => mock.calls)).toEqual([]);
  expect((await apply(file('null'), '--dry-run')).stdout).toBe('1 change would be applied.\n');
});
