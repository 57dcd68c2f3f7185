import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { directionMark } from './direction-marks.js';
import { cutAmong, shortenerOf, shownText } from './short-names.js';

const shorten = (names: string[]): string[] => names.map((name) => shortenerOf(names)(name, 20));

describe('names that are shown together', () => {
  it.each([
    ['short names', ['charge-card', 'order.created'], ['charge-card', 'order.created']],
    [
      'Java classes',
      ['com.example.warehouse.PublishStock', 'com.example.warehouse.ReconcileInventoryLevels'],
      ['…PublishStock', '…ReconcileInventory…'],
    ],
    [
      'Python functions of one name',
      ['shop.billing.background_tasks.run', 'shop.mail.background_tasks.run'],
      ['shop.billing…run', 'shop.mail…tasks.run'],
    ],
    [
      'a common prefix',
      ['synchronize-customer-account-eu', 'synchronize-customer-account-us'],
      ['synchronize…eu', 'synchronize…us'],
    ],
    [
      'a common suffix',
      ['invoice-notification-handler', 'refund-notification-handler'],
      ['invoice…handler', 'refund…handler'],
    ],
    [
      'accounts',
      ['DE89370400440532013007', 'DE89370400440532013008'],
      ['DE89…400440532013007', 'DE89…400440532013008'],
    ],
    [
      'queues, with their environment',
      ['live.us-east-2.shipping-service.labels', 'live.us-east-2.shipping-service.returns'],
      ['live…service.labels', 'live…service.returns'],
    ],
    [
      'a difference in the middle',
      ['tenant:acme-1:warehouse:inventory-sync', 'tenant:acme-10:warehouse:inventory-sync'],
      ['tenant:acme-1…sync', 'tenant:acme-10…sync'],
    ],
    [
      'one long word',
      [`${'x'.repeat(30)}1`, `${'x'.repeat(30)}2`],
      [`xxxx…${'x'.repeat(14)}1`, `xxxx…${'x'.repeat(14)}2`],
    ],
    ['emoji', ['😀'.repeat(20)], [`${'😀'.repeat(9)}…`]],
    ['separators alone', ['.'.repeat(30)], ['…']],
  ])('keep what tells them apart: %s', (_, names, expected) => {
    expect(shorten(names)).toEqual(expected);
  });

  it('stay apart when they differ in two places', () => {
    const names = ['eu', 'us'].flatMap((region) =>
      ['start', 'stop'].map((step) => `shop.${region}.background_tasks_of_billing.${step}`),
    );
    expect(new Set(shorten(names)).size).toBe(4);
  });

  it('stay apart when they differ in three places, or when one continues another', () => {
    const names = ['live', 'staging'].flatMap((stage) =>
      ['us-east-1', 'us-east-2', 'eu-west-1'].flatMap((region) =>
        ['billing.invoices', 'billing.invoices-retry', 'shipping.returns', 'customers.returns'].map(
          (queue) => `${stage}.${region}.${queue}`,
        ),
      ),
    );
    expect(new Set(shorten(names)).size).toBe(names.length);
  });

  it('keep a mark of direction in sight', () => {
    expect(shorten(['warehouse.north.\u202Eshelves.inventory.counted'])[0]).toContain('\u202E');
  });

  it('fit their room, lose no character, and cut none in half', () => {
    const part = fc.oneof(
      fc.string({ unit: 'grapheme', maxLength: 6 }),
      fc.constantFrom('.', '-', 'live', '0042'),
    );
    const name = fc.array(part, { minLength: 1, maxLength: 12 }).map((parts) => parts.join(''));
    fc.assert(
      fc.property(
        fc.array(name, { minLength: 1, maxLength: 5 }),
        fc.integer({ min: 1, max: 30 }),
        (names, most) => {
          const parts = cutAmong(names)(names[0], (text) => text.length <= most);
          expect(parts.map(({ text }) => text).join('')).toBe(names[0]);
          expect(shownText(parts).isWellFormed()).toBe(true);
          // A mark of direction is shown whatever the room.
          expect(shownText(parts).length <= most || directionMark.test(names[0])).toBe(true);
        },
      ),
      { seed: 1 },
    );
  });
});
