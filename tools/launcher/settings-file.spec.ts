import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from '@jest/globals';
import { parseSettings, withSettingsFile } from './settings-file.ts';

describe('A file of settings', () => {
  it.each([
    ['A=1\n\n# note\nB=two words\n', { A: '1', B: 'two words' }],
    ['export A = 1  # note', { A: '1' }],
    ['A=\nB= # unset\n', { A: '', B: '' }],
    ['A="x#y" # note\nB=\'say "$x"\'', { A: 'x#y', B: 'say "$x"' }],
    ['A="two\nlines"\nB=mysql://u:p@h/d?a=b', { A: 'two\nlines', B: 'mysql://u:p@h/d?a=b' }],
  ])('%j is read', (text, expected) => expect(parseSettings(text)).toEqual(expected));

  it.each(['B: 2', 'B=pass#word', 'B="open', 'B="x"y', 'B'])('is refused at the line %j', (line) => {
    expect(() => parseSettings(`A=1\n${line}\nC=3\n`)).toThrow('Line 2 is not NAME=value');
  });

  it.each(['${SECRET}', '"${SECRET}"', 'mysql://u:${SECRET:-a}@h/d', '${{ secrets.A }}'])(
    'is refused with the value %s',
    (value) => {
      expect(() => parseSettings(`A="1\n2"\n\nB=${value}\n`)).toThrow('Line 4 has a ${NAME}');
    },
  );

  it('keeps a variable in single quotes, and other dollar signs', () => {
    expect(parseSettings("A='${A}' # ${B}\nB=pa$$w${rd$X")).toEqual({
      A: '${A}',
      B: 'pa$$w${rd$X',
      SPOOL_QUOTED_SETTINGS: 'A',
    });
  });

  it('names a $NAME in single quotes as quoted, and passes on one without them', () => {
    expect(parseSettings("A='$ECRET'\nB=$ECRET")).toEqual({
      A: '$ECRET',
      B: '$ECRET',
      SPOOL_QUOTED_SETTINGS: 'A',
    });
  });

  it('is read as docs/reference/settings.md shows it', () => {
    const page = readFileSync(new URL('../../docs/reference/settings.md', import.meta.url), 'utf8');
    const [, example = ''] = /^```ini\n(.*?)^```$/ms.exec(page) ?? [];
    expect(parseSettings(example)).toEqual({
      PORT: '8080',
      DATABASE_URL: 'mysql://spool@db.example/spool',
      SPOOL_DATABASE_PASSWORD: 'correct #horse',
    });
  });
});

describe('The settings of a folder', () => {
  const directory = mkdtempSync(path.join(tmpdir(), 'spool-settings-'));
  afterAll(() => rmSync(directory, { recursive: true }));

  it('never come from .env, unless it is named', () => {
    writeFileSync(path.join(directory, '.env'), 'DATABASE_URL=mysql://shop');
    expect(withSettingsFile({}, { directory })).toEqual({});
    expect(withSettingsFile({}, { directory, file: '.env' })).toEqual({ DATABASE_URL: 'mysql://shop' });
    expect(() => withSettingsFile({}, { directory, file: 'absent.env' })).toThrow(
      'absent.env cannot be read',
    );
  });

  it.each(['latin1', 'utf16le'] as const)('are refused in %s', (encoding) => {
    writeFileSync(path.join(directory, 'other.env'), 'HOST=é', encoding);
    expect(() => withSettingsFile({}, { directory, file: 'other.env' })).toThrow('save it as UTF-8');
  });

  it('keep the quoted settings of the environment beside their own', () => {
    writeFileSync(path.join(directory, 'quoted.env'), "B='${B}'");
    const environment = { A: '${A}', SPOOL_QUOTED_SETTINGS: 'A' };
    expect(withSettingsFile(environment, { directory, file: 'quoted.env' })).toEqual({
      A: '${A}',
      B: '${B}',
      SPOOL_QUOTED_SETTINGS: 'A,B',
    });
  });

  it('come from spool.env, and the environment wins', () => {
    const text = '\uFEFFPORT=${PORT}\r\nHOST=é\r\nSPOOL_API_KEY=a\r\nDATABASE_URL_FILE=b\r\n';
    writeFileSync(path.join(directory, 'spool.env'), text);
    const environment = { PORT: '2', HOST: '', SPOOL_API_KEY_FILE: 'c', DATABASE_URL: 'd' };
    expect(withSettingsFile(environment, { directory })).toEqual({ ...environment, HOST: 'é' });
  });
});
