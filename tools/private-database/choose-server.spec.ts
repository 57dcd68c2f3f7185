import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { chooseServer, installAdvice, noteServer, upgradeAdvice } from './choose-server.ts';
import { findUnpackedServer, inspectServer } from './find-server.ts';

let folder: string;
let directory: string;

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'spool-choice-'));
  directory = path.join(folder, 'database');
  mkdirSync(directory);
});

afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Writes a program below `root` that prints the version of a server, whatever it is asked. */
function makeServer(root: string, version: string): string {
  const file = path.join(root, 'usr/sbin/mysqld');
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, `#!/bin/sh\necho "mysqld  Ver ${version} for Linux"\n`, { mode: 0o755 });
  return file;
}

interface Versions {
  readonly named?: string;
  readonly installed?: readonly string[];
  /** What the distribution offers, by the name of its package. */
  readonly offered?: Readonly<Record<string, string>>;
}

/** Chooses on a machine that has only these servers. */
function choose({ named, installed = [], offered = {} }: Versions) {
  const binaryOf = (version: string): string => makeServer(path.join(folder, version), version);
  return chooseServer(directory, () => {}, {
    named: named === undefined ? undefined : binaryOf(named),
    find: ({ onUnfit } = {}) =>
      [named ?? [], installed]
        .flat()
        .flatMap((version) => inspectServer(binaryOf(version), undefined, onUnfit) ?? []),
    unpack: (root, sets) => {
      const version = sets.flat().map((name) => offered[name])[0];
      if (version !== undefined) makeServer(root, version);
      return version !== undefined;
    },
  });
}

const makeData = (kind: string): void => mkdirSync(path.join(directory, `data-${kind}`));
const dataFolders = (): string[] => readdirSync(directory).filter((name) => name.startsWith('data-'));

describe('A start without data', () => {
  it('passes over an installed server that is too old', async () => {
    expect(await choose({ installed: ['10.11.6-MariaDB', '8.4.2'] })).toMatchObject({ version: '8.4.2' });
    expect(dataFolders()).toEqual(['data-mysql']);
  });

  it('chooses the same server again after a start that ended before it ran', async () => {
    await choose({ installed: ['8.0.20', '9.6.0'] });
    expect(await choose({ installed: ['8.0.20', '9.6.0'] })).toMatchObject({ version: '9.6.0' });
  });

  it('unpacks MySQL where the MariaDB of the distribution is too old', async () => {
    const offered = { 'mariadb-server-core': '10.11.7-MariaDB', 'mysql-server-core': '8.0.36' };
    const server = await choose({ installed: ['10.11.7-MariaDB'], offered });
    expect(server).toMatchObject({ version: '8.0.36', baseDirectory: path.join(directory, 'server/usr') });
  });

  it('names each server that is too old, and how to get another', async () => {
    const choice = choose({ installed: ['8.0.20'], offered: { 'mariadb-server-core': '10.5.29-MariaDB' } });
    await expect(choice).rejects.toThrow(
      'is MySQL 8.0.20, which is too old: Spool needs MySQL 8.0.21 or newer.',
    );
    await expect(choice).rejects.toThrow('apt-get offers MariaDB 10.5.29, which is too old.');
    await expect(choice).rejects.toThrow(installAdvice(process.platform));
  });

  it('advises brew on macOS only', () => {
    expect(installAdvice('darwin')).toContain('brew install mariadb');
    expect(installAdvice('linux')).not.toContain('brew');
  });
});

describe('A start with data whose server is too old', () => {
  it('names the upgrade, and makes no data for a server of the other kind', async () => {
    makeData('mariadb');
    const choice = choose({
      installed: ['10.11.6-MariaDB', '8.4.2'],
      offered: { 'mysql-server-core': '8.0.36' },
    });
    await expect(choice).rejects.toThrow(
      `The data in ${directory} is kept, and needs MariaDB 10.11.10 or newer.`,
    );
    await expect(choice).rejects.not.toThrow('DATABASE_URL');
    expect(dataFolders()).toEqual(['data-mariadb']);
  });

  it('continues with a newer server of its kind', async () => {
    makeData('mariadb');
    const offered = { 'mariadb-server-core': '10.11.14-MariaDB' };
    expect(await choose({ installed: ['10.11.6-MariaDB'], offered })).toMatchObject({ version: '10.11.14' });
  });

  it('does not go back to an older line', async () => {
    makeData('mariadb');
    const choice = choose({
      installed: ['11.4.3-MariaDB'],
      offered: { 'mariadb-server-core': '10.11.14-MariaDB' },
    });
    await expect(choice).rejects.toThrow('is MariaDB 10.11.14, which is older than the data.');
    await expect(choice).rejects.toThrow('needs MariaDB 11.4.4 or newer');
  });

  it('does not skip from MySQL 8.0 to 9', async () => {
    makeData('mysql');
    await expect(choose({ installed: ['8.0.20', '9.6.0'] })).rejects.toThrow(
      'only after a start with MySQL 8.4',
    );
    expect(await choose({ installed: ['8.0.20', '9.6.0', '8.4.2'] })).toMatchObject({ version: '8.4.2' });
  });

  it('replaces its unpacked server only by one that is new enough', async () => {
    const root = path.join(directory, 'server');
    const binary = makeServer(root, '10.11.6-MariaDB');
    makeData('mariadb');
    writeFileSync(path.join(directory, 'uses-unpacked-server'), '');
    await expect(choose({ offered: { 'mariadb-server-core': '10.11.7-MariaDB' } })).rejects.toThrow(
      '10.11.10',
    );
    expect(existsSync(binary)).toBe(true);
    await choose({ offered: { 'mariadb-server-core': '10.11.14-MariaDB' } });
    expect(findUnpackedServer(root)).toMatchObject({ version: '10.11.14' });
  });
});

describe('A start with data whose server is noted', () => {
  beforeEach(() => {
    makeData('mariadb');
    noteServer(directory, { kind: 'mariadb', version: '10.11.14' });
  });

  it('stays with that line beside a later line that is too old', async () => {
    expect(await choose({ installed: ['11.4.3-MariaDB', '10.11.14-MariaDB'] })).toMatchObject({
      version: '10.11.14',
    });
  });

  it('takes an older line only where the user names it', async () => {
    await expect(choose({ installed: ['10.6.22-MariaDB'] })).rejects.toThrow('needs MariaDB 10.11 or newer');
    expect(await choose({ named: '10.6.22-MariaDB' })).toMatchObject({ version: '10.6.22' });
  });
});

describe('A start with the data of MySQL', () => {
  beforeEach(() => makeData('mysql'));

  const note = (version: string): void => noteServer(directory, { kind: 'mysql', version });

  /** Writes the file in which MySQL lists the versions that have run over its data. */
  const record = (...versions: string[]): void =>
    writeFileSync(
      path.join(directory, 'data-mysql/mysql_upgrade_history'),
      JSON.stringify({ file_format: '1', upgrade_history: versions.map((version) => ({ version })) }),
    );

  it.each([
    ['8.0.36', '8.4.2'],
    ['8.4.2', '9.6.0'],
    ['8.4.2', '9.7.4'],
    ['9.6.0', '9.7.4'],
    ['9.7.4', '26.7.0'],
    ['9.7.4', '26.10.0'],
    ['26.7.0', '26.10.0'],
    ['26.10.0', '27.1.0'],
  ])('goes from %s to %s', async (last, version) => {
    note(last);
    expect(await choose({ installed: [version] })).toMatchObject({ version });
  });

  it.each([
    ['8.3.0', '9.6.0', 'opens the data of MySQL 8.3 only after a start with MySQL 8.4.'],
    ['8.4.2', '26.7.0', 'opens the data of MySQL 8.4 only after a start with MySQL 9.7.'],
    ['9.6.0', '26.10.0', 'opens the data of MySQL 9.6 only after a start with MySQL 9.7.'],
    ['8.0.36', '26.7.0', 'only after a start with MySQL 8.4 and then a start with MySQL 9.7.'],
    ['26.7.0', '9.7.4', 'is older than the data.'],
    ['26.10.0', '26.7.0', 'is older than the data.'],
  ])('does not go from %s to %s', async (last, version, cause) => {
    note(last);
    await expect(choose({ installed: [version] })).rejects.toThrow(cause);
  });

  it('prefers a program that opens the data, and takes MySQL 26 after one start with 9.7', async () => {
    note('9.6.0');
    const installed = ['26.7.0', '8.4.2', '9.7.4'];
    const server = await choose({ installed });
    expect(server).toMatchObject({ version: '9.7.4' });
    noteServer(directory, server);
    expect(await choose({ installed })).toMatchObject({ version: '26.7.0' });
  });

  it("reads MySQL's own record where there is no note", async () => {
    record('8.4.2');
    expect(await choose({ installed: ['26.7.0', '8.4.2'] })).toMatchObject({ version: '8.4.2' });
  });

  it('counts a start with 9.7 that Spool did not make', async () => {
    note('8.4.2');
    record('8.4.2', '9.7.4');
    expect(await choose({ installed: ['26.7.0'] })).toMatchObject({ version: '26.7.0' });
  });

  it('tries any program on data of an unknown version', async () => {
    expect(await choose({ installed: ['26.7.0'] })).toMatchObject({ version: '26.7.0' });
  });

  it('takes the program that the user names', async () => {
    note('8.4.2');
    expect(await choose({ named: '26.7.0', installed: ['8.4.2'] })).toMatchObject({ version: '26.7.0' });
  });

  it.each([
    ['8.0.36', 'MySQL 8.0 or newer, up to 8.4. Install it (brew install mysql@8.4)'],
    ['8.4.2', 'MySQL 8.4 or newer, up to 9.7. Install it (brew install mysql@9.7)'],
    ['9.7.4', 'MySQL 9.7 or newer. Install it (brew install mysql)'],
  ])('advises a formula of Homebrew that opens the data of %s', (version, advice) => {
    expect(upgradeAdvice(directory, { kind: 'mysql', version }, 'darwin')).toContain(advice);
  });
});
