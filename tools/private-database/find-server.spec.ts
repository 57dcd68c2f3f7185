import { chmod, mkdir, mkdtemp, realpath, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import {
  findAllServers,
  findServers,
  inspectServer,
  parseServerVersion,
  serverCandidates,
} from './find-server.ts';

let folder: string;

beforeEach(async () => {
  // A found server has its real path, and the temporary folder of macOS is behind a link.
  folder = await realpath(await mkdtemp(path.join(tmpdir(), 'spool-servers-')));
});

afterEach(() => rm(folder, { recursive: true, force: true }));

/** Writes a program that prints the version of a server when its first option is `--no-defaults`. */
async function makeServer(name: string, version: string): Promise<string> {
  const file = path.join(folder, name);
  await writeFile(file, `#!/bin/sh\n[ "$1" = --no-defaults ] && echo "${name}  Ver ${version} for Linux"\n`);
  await chmod(file, 0o755);
  return file;
}

describe('findServers', () => {
  it('lists PATH before the folders of the system, MariaDB before MySQL', () => {
    expect(serverCandidates('/opt/bin:/usr/sbin:', [])).toEqual([
      '/opt/bin/mariadbd',
      '/usr/sbin/mariadbd',
      '/usr/local/sbin/mariadbd',
      '/usr/libexec/mariadbd',
      '/opt/bin/mysqld',
      '/usr/sbin/mysqld',
      '/usr/local/sbin/mysqld',
      '/usr/libexec/mysqld',
    ]);
  });

  it('lists the formulae of Homebrew', async () => {
    for (const formula of ['mysql@8.4', 'mysql-client']) await mkdir(path.join(folder, formula));
    expect(serverCandidates('', [folder]).filter((file) => file.startsWith(folder))).toEqual(
      ['mariadbd', 'mysqld'].map((name) => path.join(folder, 'mysql@8.4', 'bin', name)),
    );
  });

  it('names the cause for each installed server that it passes over', async () => {
    const old = await makeServer('mysqld', '5.7.44');
    const broken = path.join(folder, 'mariadbd');
    await writeFile(broken, '#!/bin/sh\necho "libaio.so.1: cannot open" >&2; exit 127\n', { mode: 0o755 });
    const causes: string[] = [];
    findServers({ searchPath: folder, onUnfit: (cause) => causes.push(cause) });
    // The machine may have an unfit server of its own.
    expect(causes.filter((cause) => cause.startsWith(folder))).toEqual([
      `${broken} does not run as a server. libaio.so.1: cannot open`,
      `${old} is MySQL 5.7.44, which is too old: Spool needs MySQL 8.0.21 or newer.`,
    ]);
  });

  it('finds one server of each kind by its version, not by its name', async () => {
    const mariadb = await makeServer('mariadbd', '11.4.4-MariaDB');
    const mysql = await makeServer('mysqld', '9.7.4');
    const found = findServers({ searchPath: folder }).map(({ kind, binary }) => [kind, binary]);
    expect(found).toEqual([
      ['mariadb', mariadb],
      ['mysql', mysql],
    ]);
  });

  it('finds the later servers of a kind only on request', async () => {
    const first = await makeServer('mariadbd', '11.8.2-MariaDB');
    const second = await makeServer('mysqld', '11.4.4-MariaDB');
    const ownOf = (find: typeof findServers): string[] =>
      find({ searchPath: folder }).flatMap(({ binary }) => (binary.startsWith(folder) ? [binary] : []));
    expect(ownOf(findServers)).toEqual([first]);
    expect(ownOf(findAllServers)).toEqual([first, second]);
  });

  it('recognises a link to MariaDB as MariaDB', async () => {
    const mariadb = await makeServer('mariadbd', '11.4.4-MariaDB');
    await symlink(mariadb, path.join(folder, 'mysqld'));
    expect(findServers({ searchPath: folder }).filter(({ binary }) => binary.startsWith(folder))).toEqual([
      expect.objectContaining({ kind: 'mariadb', binary: mariadb }),
    ]);
  });

  it('prefers a named server', async () => {
    await makeServer('mariadbd', '11.4.4-MariaDB');
    const named = await makeServer('my-own-mariadbd', '10.6.20-MariaDB');
    expect(findServers({ named: [named], searchPath: folder })[0]).toMatchObject({ binary: named });
  });

  it('refuses a named binary that is not a supported server', async () => {
    const old = await makeServer('mysqld-5.7', '5.7.44');
    expect(() => findServers({ named: [old] })).toThrow(
      `${old} is MySQL 5.7.44, which is too old: Spool needs MySQL 8.0.21 or newer.`,
    );
    expect(() => findServers({ named: [path.join(folder, 'nothing')] })).toThrow('does not run as a server');
  });

  it('ignores a binary that does not run', async () => {
    const broken = path.join(folder, 'mysqld');
    await writeFile(broken, 'not a program');
    expect(inspectServer(broken)).toBeUndefined();
  });
});

describe('parseServerVersion', () => {
  it.each([
    [
      '/usr/sbin/mysqld  Ver 10.11.19-MariaDB-0+deb12u1 for debian-linux-gnu on x86_64 (Debian 12)',
      { kind: 'mariadb', version: '10.11.19' },
    ],
    ['mariadbd from 11.4.2-MariaDB, Ver 11.4.2-MariaDB for osx10.19', { kind: 'mariadb', version: '11.4.2' }],
    ['/usr/sbin/mysqld  Ver 9.7.4 for Linux on x86_64 ((Debian))', { kind: 'mysql', version: '9.7.4' }],
    [
      'mysqld  Ver 8.0.36-28 for Linux on x86_64 (Percona Server (GPL))',
      { kind: 'mysql', version: '8.0.36' },
    ],
    ['ls (GNU coreutils) 9.1', undefined],
  ])('parses %s', (output, expected) => {
    expect(parseServerVersion(output)).toEqual(expected);
  });
});
