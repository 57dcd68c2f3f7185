import { execFile, execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from '@jest/globals';
import { readDatabaseConfig } from './config.js';

const folder = mkdtempSync(path.join(tmpdir(), 'spool-credentials-'));
const file = path.join(folder, 'secret');
afterAll(() => rmSync(folder, { recursive: true }));

const first = { user: 'one', password: 'secret-1' };
const urlWithoutPassword = 'mysql://one@db.example/spool';

/** `readAfter` writes the file, or removes it for null, and returns the credentials of a new connection. */
const follow = (variables: Record<string, string>, content: string) => {
  writeFileSync(file, content);
  const files = readDatabaseConfig(variables).databaseCredentialFiles;
  const lines: string[] = [];
  files?.reportTo({ info: (line) => lines.push(line), warn: (line) => lines.push(line) });
  const readAfter = (next: string | Buffer | null) => {
    if (next === null) rmSync(file, { force: true });
    else writeFileSync(file, next);
    return files?.read();
  };
  return { lines, readAfter };
};
const followPassword = (url = urlWithoutPassword) =>
  follow({ DATABASE_URL: url, SPOOL_DATABASE_PASSWORD_FILE: file }, first.password);
const followUrl = () => follow({ DATABASE_URL_FILE: file }, 'mysql://one:secret-1@db.example/spool');

describe('A password file that changes', () => {
  it('is read as Windows saves it', () => {
    const content = Buffer.from('\uFEFF é%41/? \r\n\r\n');
    expect(followPassword().readAfter(content)).toEqual({ user: 'one', password: ' é%41/? ' });
  });

  it.each([
    ['is empty', '\n'],
    ['cannot be read: ENOENT', null],
    ['cannot be read', Buffer.from('é').subarray(0, 1)],
  ])('keeps the last value, with one warning, while it %s', (problem, content) => {
    const { lines, readAfter } = followPassword();
    const passwords = ['2', content, content, '2', content].map((next) => readAfter(next)?.password);
    expect(passwords).toEqual(['2', '2', '2', '2', '2']);
    const warning = expect.stringContaining(`SPOOL_DATABASE_PASSWORD_FILE ${problem}`);
    expect(lines).toEqual(['New connections to the database use a new password.', warning, warning]);
  });

  it('does not replace a password before the host of the URL', () => {
    expect(followPassword('mysql://one:secret-1@db.example/spool').readAfter('2')).toEqual(first);
  });
});

describe('A URL file that changes', () => {
  it.each([
    ['mysql://two:secret-2@db.example:3306/spoo', 'l\n'],
    ['jdbc:mysql://db.example/spool?user=two&password=', 'secret-2'],
  ])('keeps the last value, and logs no password, while %s is being written', (beginning, rest) => {
    const { lines, readAfter } = followUrl();
    for (let length = 0; length <= beginning.length; length += 1)
      expect(readAfter(beginning.slice(0, length))).toEqual(first);
    expect(readAfter(beginning + rest)).toEqual({ user: 'two', password: 'secret-2' });
    expect(lines.at(-1)).toBe('New connections to the database use a new user.');
    expect(lines.join()).not.toContain('secret');
  });

  it.each(['other.example/spool', 'db.example:3307/spool', 'db.example/other', 'db.example/spool?socket=/s'])(
    'ignores the credentials for %s',
    (address) => {
      const { lines, readAfter } = followUrl();
      expect(readAfter(`mysql://two:secret-2@${address}`)).toEqual(first);
      expect(lines).toEqual([expect.stringContaining('needs a restart')]);
    },
  );
});

it('A pipe is read only at the start', () => {
  const pipe = path.join(folder, 'pipe');
  execFileSync('mkfifo', [pipe]);
  execFile('sh', ['-c', 'echo piped > "$0"', pipe]);
  const config = readDatabaseConfig({ DATABASE_URL: urlWithoutPassword, SPOOL_DATABASE_PASSWORD_FILE: pipe });
  expect(config).toMatchObject({ databasePassword: 'piped', databaseCredentialFiles: null });
});
