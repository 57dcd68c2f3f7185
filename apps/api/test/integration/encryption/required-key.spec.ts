import { describe, expect, it } from '@jest/globals';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';

const environment = { SPOOL_PUSH_ALLOW: '127.0.0.1', SPOOL_ENCRYPTION_KEY: '' };
const url = 'http://127.0.0.1:9/tasks';
const headers = { Authorization: 'Bearer t0ken' };
const mail = { type: 'email', from: 'a@shop.example', to: ['b@shop.example'] };
const refusalAt = (path) => ({
  status: 400,
  body: { errors: [{ path, message: expect.stringContaining('SPOOL_ENCRYPTION_KEY=none') }] },
});

describe('Without SPOOL_ENCRYPTION_KEY, Spool', () => {
  const spool = setUpSpool({ environment });

  it.each([
    ['/push/headers/Authorization', { url, headers }],
    ['/push/url', { url: `${url}?key=t0ken` }],
    ['/push/secret', { url, secret: `whsec_${'a'.repeat(32)}` }],
  ])('refuses a secret at %s for a queue that does not push yet', async (path, push) => {
    const queue = `/v1/queues/${freshName('queue')}`;
    expect(await spool.call('PUT', queue, { push })).toMatchObject(refusalAt(path));
    expect((await spool.call('PUT', queue, {})).status).toBe(201);
    expect(await spool.call('PATCH', queue, { push })).toMatchObject(refusalAt(path));
  });

  it('generates a signing secret, and replaces the secrets of a queue that pushes', async () => {
    expect((await spool.call('PUT', '/v1/queues/hooks', { push: { url } })).status).toBe(201);
    expect((await spool.call('PUT', '/v1/queues/hooks', { push: { url, headers } })).status).toBe(200);
  });

  it.each([
    { type: 'slack', url },
    { type: 'webhook', url },
    { ...mail, url: 'smtp://a:b@127.0.0.1' },
  ])('refuses the URL of a new channel of the type $type', async (channel) => {
    expect(await spool.call('PUT', '/v1/alert-channels/new', channel)).toMatchObject(refusalAt('/url'));
  });

  it('takes a mail server without an account, and a new URL of a stored channel', async () => {
    const put = (given) => spool.call('PUT', '/v1/alert-channels/mail', { ...mail, url: given });
    expect((await put('smtp://127.0.0.1')).status).toBe(201);
    expect((await put('smtp://a:b@127.0.0.1')).status).toBe(200);
  });
});

describe.each([{ SPOOL_ENCRYPTION_KEY: 'none' }, { SPOOL_DATABASE_IS_PRIVATE: 'on' }])(
  'With %j, Spool',
  (setting) => {
    const spool = setUpSpool({ environment: { ...environment, ...setting } });

    it('takes new secrets', async () => {
      expect((await spool.call('PUT', '/v1/queues/hooks', { push: { url, headers } })).status).toBe(201);
      expect((await spool.call('PUT', '/v1/alert-channels/chat', { type: 'slack', url })).status).toBe(201);
    });
  },
);
