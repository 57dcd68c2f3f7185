// @nightly It follows long paths in a browser.
import { describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { Webhook } from 'standardwebhooks';
import { signInNew } from '@spool/test-bed/support/callers.js';
import { startReceiver } from '@spool/test-bed/support/push-receiver.js';
import { setUpRecordingReceiver } from '@spool/test-bed/support/recording-receiver.js';
import { chooseAction, rowWith, setUpConsole, toast, unfoldProblems } from './support/console.js';
import {
  expectGone,
  expectNoBarrier,
  expectShown,
  expectSoundPage,
  expectText,
  expectValue,
} from './support/page-checks.js';

const stage = setUpConsole(undefined, { SPOOL_PUSH_ALLOW: '127.0.0.1' });
const receiver = setUpRecordingReceiver();

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

const expectFieldError = async (page: Page, label: string, text: string): Promise<void> => {
  await expectText(page, text);
  expect(await page.getByLabel(label, { exact: true }).getAttribute('aria-invalid')).toBe('true');
};

const pushWithSecrets = (queue: string) =>
  stage.client.queues.put(queue, {
    push: { url: `${receiver().url}?key=k1`, headers: { Authorization: 'Bearer a:b', 'X-Old': 'old' } },
  });

/** The request that the stored settings lead to. */
const nextRequest = async (queue: string) => {
  await stage.client.queues.testPush(queue);
  return receiver().deliveries.at(-1);
};

describe('the push of a queue', () => {
  it('delivers the waiting tasks of a new user at their first attempt, to a receiver that verifies them', async () => {
    const page = await stage.open('/');
    await page.getByLabel('Name of the queue').fill('first');
    await click(page, 'Create queue');
    await expectShown(page.locator('summary:focus', { hasText: 'Enqueue two threads' }));
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await expectText(page, '2 of 4 done');
    await page.getByRole('tab', { name: 'Push' }).click();
    await page.getByRole('link', { name: 'Set the push address of first' }).click();
    const webhook = new Webhook(await page.getByLabel('Signing secret').inputValue());
    const verifying = await startReceiver(({ body, headers, response }) => {
      try {
        webhook.verify(body, headers);
      } catch {
        response.statusCode = 401;
      }
      response.end();
    });
    await page.getByLabel('URL', { exact: true }).fill(verifying.url);
    await expectNoBarrier(page);
    await click(page, 'Save');
    await expectShown(rowWith(page, 'Last responses', '200').first());
    await expectShown(page.getByRole('link', { name: 'Completed 6' }));
    expect(verifying.deliveries).toHaveLength(6);
    expect(await stage.client.tasks.get(verifying.deliveries[0].task.id)).toMatchObject({
      state: 'COMPLETED',
      attempt: 1,
    });
    verifying.close();
  });

  it('says when its deliveries rest', async () => {
    const throttling = await startReceiver(({ response }) =>
      response.writeHead(429, { 'retry-after': '60' }).end(),
    );
    await stage.client.queues.put('throttled', { push: { url: throttling.url, concurrency: 1 } });
    await stage.client.tasks.enqueueBatch(
      'throttled',
      Array.from({ length: 6 }, () => ({ payload: 1 })),
    );
    const page = await stage.open('/queues/throttled');
    await expectText(
      page,
      'Spool has suspended deliveries, because the endpoint responded to several tasks with 429.',
    );
    await stage.client.queues.patch('throttled', { push: null });
    throttling.close();
  });

  it('is set up with errors at their fields, tested and removed', async () => {
    await stage.client.queues.put('posted', {});
    const page = await stage.open('/queues/posted');
    await click(page, 'Set up push');
    await page.getByLabel('URL', { exact: true }).fill(stage.spool.url);
    await click(page, 'Save');
    await expectFieldError(page, 'URL', 'it is Spool itself');
    await page.getByLabel('URL', { exact: true }).fill(receiver().url);
    await page.getByLabel('Headers').fill('X-Key: (hidden)');
    await click(page, 'Save');
    await expectFieldError(page, 'Headers', 'X-Key: There is no stored value');
    await page.getByLabel('Headers').fill('X-Key: a:b, c');
    await click(page, 'Save');
    await expectText(page, '10 per replica');
    await page.evaluate(`document.querySelector('.mantine-Notification-closeButton')?.click()`);
    await expectGone(toast(page, 'posted pushes its tasks'));

    const markup = '<img src=x onerror=alert(1)> is down';
    Object.assign(receiver().response, { status: 503, body: markup });
    await click(page, 'Test push');
    await page.getByLabel('Payload').fill('1'.repeat(1_001));
    await click(page, 'Send');
    await expectText(page, 'A number has at most 1000 characters');
    expect(receiver().deliveries).toEqual([]);
    await page.getByLabel('Payload').fill('{"order":7}');
    await click(page, 'Send');
    await expectText(page, 'Not delivered. Status 503');
    await expectText(page, markup);
    await expectNoBarrier(page);
    expect(receiver().deliveries.at(-1)).toMatchObject({
      headers: { 'x-key': 'a:b, c' },
      task: { type: 'spool.test', payload: { order: 7 } },
    });
    await click(page, 'Cancel');

    await chooseAction(page, 'Remove push', 'More push actions');
    await click(page, 'Remove it');
    await expectShown(page.getByRole('button', { name: 'Set up push' }));
    expect(await stage.client.queues.get('posted')).toMatchObject({ push: null });
  });

  it('keeps its hidden values through both forms, and drops a deleted header', async () => {
    await pushWithSecrets('kept');
    const secret = await stage.client.queues.pushSecret('kept');
    const page = await stage.open('/queues/kept?edit=yes');
    await page.getByLabel('Attempts', { exact: true }).fill('9');
    await click(page, 'Save');
    await expectShown(toast(page, 'Changed kept'));
    await expectShown(page.getByRole('region', { name: 'Configuration' }).getByText('9', { exact: true }));

    await chooseAction(page, 'Change push', 'More push actions');
    await expectValue(page.getByLabel('URL', { exact: true }), `${receiver().url}?(hidden)`);
    await expectValue(page.getByLabel('Headers'), 'Authorization: (hidden)\nX-Old: (hidden)');
    await page.getByLabel('Headers').fill('Authorization: (hidden)');
    await page.getByLabel('Signing secret').fill('s3cret');
    await page.getByLabel('Concurrency').fill('3');
    await expectFieldError(page, 'Signing secret', 'A signing secret is "whsec_"');
    await page.getByLabel('Signing secret').fill('');
    await click(page, 'Save');
    await expectText(page, '3 per replica');

    const request = await nextRequest('kept');
    expect(request).toMatchObject({ path: '/tasks?key=k1', headers: { authorization: 'Bearer a:b' } });
    expect(request?.headers).not.toHaveProperty('x-old');
    expect(await stage.client.queues.pushSecret('kept')).toEqual(secret);
  });

  it('reveals and rotates its secret, which the audit log records', async () => {
    await pushWithSecrets('signed');
    const { secret } = await stage.client.queues.pushSecret('signed');
    const page = await stage.open('/queues/signed');
    await chooseAction(page, 'Show secret', 'More push actions');
    await expectText(page, secret);
    await click(page, 'Done');
    await expectGone(page.getByText(secret));
    await chooseAction(page, 'Rotate secret', 'More push actions');
    await click(page, 'Rotate it');
    await expectText(page, 'The previous secret expires');
    await expectText(page, (await stage.client.queues.pushSecret('signed')).secret);

    await stage.open('/audit?action=queue.rotate-push-secret');
    await expectShown(
      rowWith(page, 'Audit entries', 'queue.rotate-push-secret').getByRole('link', { name: 'signed' }),
    );
  });

  it('tells an administrator of some queues why they may not change it', async () => {
    await pushWithSecrets('shared');
    const session = await signInNew(stage.spool, { role: 'admin', queues: ['shared'] });
    const page = await stage.open('/queues/shared', session);
    await expectSoundPage(page, '10 per replica');
    await click(page, 'More push actions');
    await expectText(page, 'This needs an administrator of every queue.');
  });

  it('is linked from the problem of a refused address, and shows the reason', async () => {
    await pushWithSecrets('refused');
    // The note of another replica with a narrower list, dated so that it outlasts the test.
    await stage.spool.database.write((sql) =>
      sql.change(
        `UPDATE push_targets SET refusal = 'It is not in SPOOL_PUSH_ALLOW.', refused_since = NOW(3),
           refused_at = NOW(3) + INTERVAL 1 HOUR WHERE queue_id = (SELECT id FROM queues WHERE name = 'refused')`,
        [],
      ),
    );
    const page = await stage.open('/');
    await unfoldProblems(page, 'refused');
    await page.getByRole('link', { name: 'refused cannot push its tasks' }).click();
    await expectShown(page.getByRole('region', { name: 'Refused push' }).getByText('SPOOL_PUSH_ALLOW'));
  });
});
