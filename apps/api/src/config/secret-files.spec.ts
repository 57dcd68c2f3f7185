import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from '@jest/globals';
import { readConfig, readDatabaseConfig } from './config.js';
import { unknownSettings } from './unknown-settings.js';

const folder = mkdtempSync(path.join(tmpdir(), 'spool-secrets-'));
afterAll(() => rmSync(folder, { recursive: true }));

const url = 'mysql://spool:secret@database:3306/spool';

const fileWith = (text: string, encoding: BufferEncoding = 'utf8'): string => {
  const file = path.join(mkdtempSync(path.join(folder, 'secret')), 'secret');
  writeFileSync(file, text, encoding);
  return file;
};

describe('A secret in a file', () => {
  it('is read without its byte order mark and its line break', () => {
    const variables = {
      DATABASE_URL_FILE: fileWith(`${url}\n`),
      SPOOL_ADMIN_PASSWORD_FILE: fileWith('\uFEFF with spaces é \r\n'),
    };
    expect(readConfig(variables)).toMatchObject({ databaseUrl: url, adminPassword: ' with spaces é ' });
    expect(readDatabaseConfig(variables).databaseUrl).toBe(url);
    expect(unknownSettings(variables)).toEqual([]);
  });

  it.each([
    [{ SPOOL_API_KEY_FILE: path.join(folder, 'absent') }, 'SPOOL_API_KEY_FILE cannot be read: ENOENT'],
    [{ SPOOL_API_KEY_FILE: fileWith('\n') }, 'SPOOL_API_KEY_FILE names the empty file'],
    [{ SPOOL_API_KEY_FILE: fileWith('é', 'latin1') }, 'save it as UTF-8'],
    [{ SPOOL_API_KEY_FILE: fileWith('key', 'utf16le') }, 'save it as UTF-8'],
    [{ DATABASE_URL_FILE: fileWith(url) }, 'DATABASE_URL and DATABASE_URL_FILE are both set'],
  ])('is refused with the cause, case %#', (variables, cause) => {
    expect(() => readConfig({ DATABASE_URL: url, ...variables })).toThrow(cause);
  });
});
