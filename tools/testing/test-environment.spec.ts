import { describe, expect, it } from '@jest/globals';
import { environmentWithoutSettings } from './test-run.ts';

const loopback = 'localhost,127.0.0.1,::1';
const withoutProxyFor = (hosts: string) => ({ no_proxy: hosts, NO_PROXY: hosts });

describe('The environment of the tests', () => {
  it('has the settings of the tests, and none of an installation', () => {
    const kept = {
      PATH: '/bin',
      SPOOL_TEST_SEED: '7',
      SPOOL_MYSQLD: '/bin/mysqld',
      SPOOL_SCREENSHOTS: '1',
      SPOOL_RECORD_STATEMENTS: '1',
    };
    const settings = { SPOOL_PROFILE: 'shop', PORT: '80', OTEL_SDK_DISABLED: 'true', NODE_ENV: 'production' };
    expect(environmentWithoutSettings({ ...kept, ...settings })).toEqual({
      ...kept,
      ...withoutProxyFor(loopback),
    });
  });

  it('keeps a proxy for downloads, but not for Node or the servers of a test', () => {
    const proxy = { HTTPS_PROXY: 'http://proxy.invalid' };
    const ofNode = { NODE_USE_ENV_PROXY: '1', NODE_OPTIONS: '--use-env-proxy --no-warnings' };
    expect(environmentWithoutSettings({ ...proxy, ...ofNode, NO_PROXY: 'shop.example' })).toEqual({
      ...proxy,
      NODE_OPTIONS: ' --no-warnings',
      ...withoutProxyFor(`shop.example,${loopback}`),
    });
    expect(environmentWithoutSettings({ no_proxy: '*' })).toEqual(withoutProxyFor('*'));
  });
});
