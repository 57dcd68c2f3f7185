// @slow It fills a form in a browser.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { memberPaths, queueConfiguration } from '@spool/contracts';
import {
  everyQueueSetting,
  everyScheduleSetting,
  pushEnvironment,
} from '@spool/test-bed/support/every-setting.js';
import { setUpConsole, toast } from './support/console.js';
import { expectShown } from './support/page-checks.js';

const stage = setUpConsole(undefined, pushEnvironment);

beforeAll(() => stage.client.queues.put('parked'));

const save = async (list: string, name: string): Promise<void> => {
  const page = await stage.open(`/${list}/${name}?edit=yes`);
  await page.getByRole('button', { name: 'Save' }).click();
  await expectShown(toast(page, `Changed ${name}`));
};

describe('Saving the form keeps every setting', () => {
  it('of a queue', async () => {
    await stage.client.queues.put('orders', everyQueueSetting);
    await save('queues', 'orders');
    expect(await stage.client.queues.get('orders')).toMatchObject({ ...everyQueueSetting, version: 2 });
  });

  it('of a schedule', async () => {
    await stage.client.schedules.put('nightly', everyScheduleSetting);
    await save('schedules', 'nightly');
    expect(await stage.client.schedules.get('nightly')).toMatchObject(everyScheduleSetting);
  });
});

describe('A time changes beside the setting that lifts it', () => {
  it.each([
    [
      'queues',
      everyQueueSetting,
      ['Dead and completed tasks', 'Restarted tasks are kept'],
      { retention: { deadMs: 10_800_000, keepDead: true } },
    ],
    [
      'schedules',
      everyScheduleSetting,
      ['More settings', 'Catch-up window'],
      { catchUpWindowMs: 10_800_000, catchUpBeyondWindow: true },
    ],
  ] as const)('in the form of %s', async (list, settings, [fold, label], expected) => {
    await stage.client[list].put('timed', settings);
    const page = await stage.open(`/${list}/timed?edit=yes`);
    await expectShown(page.getByText(fold));
    if (!(await page.getByLabel(label).isVisible())) await page.getByText(fold).click();
    await page.getByLabel(label).fill('3h');
    await page.getByRole('button', { name: 'Save' }).click();
    await expectShown(toast(page, 'Changed timed'));
    expect(await stage.client[list].get('timed')).toMatchObject(expected);
  });
});

describe('The form of a queue', () => {
  /** Settings, or groups of them, that have no field on purpose. */
  const unshown = ['push'];

  it('has a field for every setting: add it to queue-fields.tsx, or to the unshown ones here', async () => {
    await stage.client.queues.put('shown', everyQueueSetting);
    const page = await stage.open('/queues/shown?edit=yes');
    const form = page.locator('form', { has: page.getByRole('button', { name: 'Save' }) });
    await expectShown(form);
    const rendered = await form
      .locator('input, select, textarea')
      .evaluateAll((fields) => fields.map((field) => field.getAttribute('name')));
    const isUnshown = (path: string) => unshown.some((name) => `${path}.`.startsWith(`${name}.`));
    const settings = memberPaths(queueConfiguration);
    expect(settings.filter((path) => !rendered.includes(path))).toEqual(settings.filter(isUnshown));
  });
});
