import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { useOrReplace } from './find-test-servers.ts';

const installed = { kind: 'mysql', version: '8.0.44', binary: '/confined/mysqld', environment: {} } as const;
const unpacked = { ...installed, binary: '/cache/usr/sbin/mysqld', baseDirectory: '/cache/usr' };
const denyInstalled = ({ binary }) =>
  binary === installed.binary ? Promise.reject(new Error('Permission denied')) : Promise.resolve();

beforeEach(() => void jest.spyOn(console, 'log').mockImplementation(() => {}));
afterEach(() => void jest.restoreAllMocks());

it('keeps a server that works, and unpacks none', async () => {
  const unpack = jest.fn(() => Promise.resolve(unpacked));
  expect(await useOrReplace(installed, () => Promise.resolve(), unpack)).toBe(installed);
  expect(unpack).not.toHaveBeenCalled();
});

it('replaces a confined server by an unpacked one of its kind, and says why', async () => {
  const unpack = jest.fn((_kind: string) => Promise.resolve(unpacked));
  expect(await useOrReplace(installed, denyInstalled, unpack)).toBe(unpacked);
  expect(unpack).toHaveBeenCalledWith('mysql');
  expect(console.log).toHaveBeenCalledWith(expect.stringContaining('Permission denied'));
});

it('throws the first error where nothing can be unpacked', async () => {
  const use = useOrReplace(installed, denyInstalled, () => Promise.resolve(undefined));
  await expect(use).rejects.toThrow('Permission denied');
});

it.each(['could not create data (SIGINT).', 'could not create data (1). The disk is full.'])(
  'does not replace a server that %s',
  async (message) => {
    const unpack = jest.fn(() => Promise.resolve(unpacked));
    await expect(useOrReplace(installed, () => Promise.reject(new Error(message)), unpack)).rejects.toThrow(
      message,
    );
    expect(unpack).not.toHaveBeenCalled();
  },
);

it('does not replace a server that the user has named', async () => {
  const before = process.env['SPOOL_MYSQLD'] ?? '';
  process.env['SPOOL_MYSQLD'] = installed.binary;
  const use = useOrReplace(installed, denyInstalled, () => Promise.resolve(unpacked)).finally(() => {
    process.env['SPOOL_MYSQLD'] = before;
  });
  await expect(use).rejects.toThrow('Permission denied');
});
