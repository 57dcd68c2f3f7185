import { describe, expect, it, jest } from '@jest/globals';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { Keyring } from '../../../src/shared/keyring.js';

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
    ['/push/url', { url: `${url}/madeUp7Kq2Lm9Xw4Rt6Yb1Zc` }],
    ['/push/secret', { url, secret: `whsec_${'a'.repeat(32)}` }],
  ])('refuses a secret at %s for a queue that does not push yet', async (path, push) => {
    const queue = `/v1/queues/${freshName('queue')}`;
    expect(await spool.call('PUT', queue, { push })).toMatchObject(refusalAt(path));
    expect((await spool.call('PUT', queue, {})).status).toBe(201);
    expect(await spool.call('PATCH', queue, { push })).toMatchObject(refusalAt(path));
  });

  it('generates and replaces a signing secret, but refuses the first token of a queue that pushes', async () => {
    const patch = (push) => spool.call('PATCH', '/v1/queues/hooks', { push });
    expect((await spool.call('PUT', '/v1/queues/hooks', { push: { url } })).status).toBe(201);
    expect((await patch({ url: `${url}/new`, secret: `whsec_${'a'.repeat(32)}` })).status).toBe(200);
    expect(await patch({ headers })).toMatchObject(refusalAt('/push/headers/Authorization'));
    expect(await patch({ url: `${url}?key=t0ken` })).toMatchObject(refusalAt('/push/url'));
  });

  it('replaces the secrets that are stored as plain text, and adds none beside them', async () => {
    // Releases before 0.13.0 stored secrets without the setting.
    const unchecked = jest.spyOn(spool.application.app.get(Keyring), 'requireSetting').mockReturnValue();
    await spool.call('PUT', '/v1/queues/stored', { push: { url: `${url}?key=old`, headers } });
    await spool.call('PUT', '/v1/alert-channels/stored', { ...mail, url: 'smtp://a:old@127.0.0.1' });
    unchecked.mockRestore();
    const put = (push) => spool.call('PUT', '/v1/queues/stored', { push });
    expect((await put({ url: `${url}?key=new`, headers: { authorization: 'new' } })).status).toBe(200);
    expect(await put({ url, headers: { Key: 'first' } })).toMatchObject(refusalAt('/push/headers/Key'));
    expect(await put({ url: url.replace('//', '//a:b@') })).toMatchObject(refusalAt('/push/url'));
    const channel = { ...mail, url: 'smtp://a:new@127.0.0.1' };
    expect((await spool.call('PUT', '/v1/alert-channels/stored', channel)).status).toBe(200);
  });

  it.each([
    { type: 'slack', url },
    { type: 'webhook', url },
    { ...mail, url: 'smtp://a:b@127.0.0.1' },
  ])('refuses the URL of a new channel of the type $type', async (channel) => {
    expect(await spool.call('PUT', '/v1/alert-channels/new', channel)).toMatchObject(refusalAt('/url'));
  });

  it('takes a mail server without an account, but not the first secret of that channel', async () => {
    const put = (given) => spool.call('PUT', '/v1/alert-channels/mail', { ...mail, url: given });
    expect((await put('smtp://127.0.0.1')).status).toBe(201);
    expect((await put('smtp://127.0.0.1:2525')).status).toBe(200);
    expect(await put('smtp://a:b@127.0.0.1')).toMatchObject(refusalAt('/url'));
    expect(await spool.call('PUT', '/v1/alert-channels/mail', { type: 'slack', url })).toMatchObject(
      refusalAt('/url'),
    );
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
