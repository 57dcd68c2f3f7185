import { describe, expect, it } from '@jest/globals';
import { shortenerOf } from './short-names.js';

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
      ['…billing.background…', '…mail.background_ta…'],
    ],
    [
      'a common prefix',
      ['synchronize-customer-account-eu', 'synchronize-customer-account-us'],
      ['…customer-account-eu', '…customer-account-us'],
    ],
    [
      'a common suffix',
      ['invoice-notification-handler', 'refund-notification-handler'],
      ['invoice-notificatio…', 'refund-notification…'],
    ],
    ['one long word', [`${'x'.repeat(30)}1`, `${'x'.repeat(30)}2`], ['…xx1', '…xx2']],
    ['emoji', ['😀'.repeat(20)], [`${'😀'.repeat(9)}…`]],
  ])('keep what tells them apart: %s', (_, names, expected) => {
    expect(shorten(names)).toEqual(expected);
  });

  it('stay apart when they differ in two places', () => {
    const names = ['eu', 'us'].flatMap((region) =>
      ['start', 'stop'].map((step) => `shop.${region}.background_tasks_of_billing.${step}`),
    );
    expect(new Set(shorten(names)).size).toBe(4);
  });
});
