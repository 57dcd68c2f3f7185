import { expect, it } from '@jest/globals';
import { proxyEnvironmentOf } from './proxy-environment.js';

it('gives an agent the proxy rules of fetch', () => {
  const proxyEnv = { HTTP_PROXY: 'http://proxy.example', NO_PROXY: 'corp.example [::1]:3000,' };
  expect(proxyEnvironmentOf({ options: { proxyEnv } }, {})).toEqual({
    http_proxy: 'http://proxy.example',
    https_proxy: 'http://proxy.example',
    no_proxy: 'corp.example,.corp.example,::1:3000,.::1:3000',
  });
});

it('names no proxy if the global agent has none', () => {
  expect(proxyEnvironmentOf({}, { HTTP_PROXY: 'http://proxy' })).toEqual({
    http_proxy: '',
    https_proxy: '',
    no_proxy: '',
  });
});

it('follows NODE_USE_ENV_PROXY after the program has replaced the global agent', () => {
  const ofProcess = { NODE_USE_ENV_PROXY: '1', HTTP_PROXY: 'http://proxy' };
  expect(proxyEnvironmentOf({ options: {} }, ofProcess)).toMatchObject({ http_proxy: 'http://proxy' });
});
