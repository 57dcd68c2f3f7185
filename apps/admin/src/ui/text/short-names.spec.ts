import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { directionMark } from './direction-marks.js';
import { cutAmong, shortenerOf, shownText } from './short-names.js';

const cut = (names: string[], most: number, isType: boolean): string[] =>
  names.map((name) => shownText(cutAmong(names)(name, (text) => text.length <= most, isType)));
const shorten = (names: string[], most = 20): string[] => cut(names, most, false);

describe('a type', () => {
  it.each([
    ['charge-card', 20, 'charge-card'],
    ['com.example.warehouse.PublishStock', 24, '…warehouse.PublishStock'],
    ['com.nordlys.shipping.CancelCarrierPickupBookingCommand', 24, '…Cancel…BookingCommand'],
    ['Nordlys.Shipping.Commands.CancelCarrierPickupBookingCommand', 16, '…Cancel…Booking…'],
    ['Nordlys.Shipping.CancelPickupBooking+Command', 24, '…CancelPickupBooking…'],
    ['shipping.tasks.cancel_carrier_pickup_booking', 24, '…cancel…pickup_booking'],
    ['Shipping::Carriers::CancelCarrierPickupBookingJob', 30, '…CancelCarrierPickupBookingJob'],
    ['App\\Jobs\\Shipping\\CancelCarrierPickupBooking', 18, '…Cancel…Booking'],
    ['App\\Jobs\\CancelCarrierPickupBooking@handle', 24, '…Cancel…PickupBooking…'],
    ['com.nordlys.billing.invoice.paid.v2', 10, '…paid.v2'],
    ['com.nordlys.billing.invoice.paid.2', 8, '…paid.2'],
    ['Claims.InpatientClaimRejectedEventHandler', 24, '…Inpatient…Rejected…'],
    ['members.unsubscribe_from_newsletter.tasks.run', 30, '…unsubscribe_from_newsletter…'],
    ['CANCEL_CARRIER_PICKUP_BOOKING_V2', 18, 'CANCEL…BOOKING_V2'],
    ['Cancel the carrier pickup booking', 16, 'Cancel…booking'],
    ['Acme.Payments.CardPaymentNotAuthorized', 20, '…Card…NotAuthorized'],
    ['mail.tasks.do_not_send_payment_reminder', 22, '…do_not_send…reminder'],
    ['jobs.SyncS3BucketToArchiveStorageJob', 31, '…Sync…ToArchiveStorageJob'],
    ['Shipping::WithdrawCustomsDeclarationRequest', 8, '…Withdr…'],
    ['billing.MonthlyStatementRequested', 14, '…Monthly…'],
  ])('keeps its step: %s in %i characters', (type, most, expected) => {
    expect(cut([type], most, true)).toEqual([expected]);
  });

  it.each([
    [
      ['shop.billing.background_tasks.run', 'shop.mail.background_tasks.run'],
      26,
      ['…billing.background_tasks…', '…mail.background_tasks.run'],
    ],
    [
      ['com.acme.shipping.events.PrintLabel', 'com.acme.returns.events.PrintLabel'],
      20,
      ['…shipping…PrintLabel', '…returns…PrintLabel'],
    ],
    [
      ['a.b.SendWelcomeMailToCustomerJob', 'a.b.SendGoodbyeMailToCustomerJob'],
      24,
      ['…SendWelcome…ToCustomer…', '…SendGoodbye…ToCustomer…'],
    ],
  ])('keeps a word in which it differs from a neighbour: %j', (types, most, expected) => {
    expect(cut(types, most, true)).toEqual(expected);
  });
});

describe('names that are shown together', () => {
  it.each([
    ['short names', ['charge-card', 'order.created'], ['charge-card', 'order.created']],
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
      ['live…labels', 'live…returns'],
    ],
    [
      'a difference in the middle',
      ['tenant:acme-1:warehouse:inventory-sync', 'tenant:acme-10:warehouse:inventory-sync'],
      ['tenant:acme-1…sync', 'tenant:acme-10…sync'],
    ],
    [
      'a number, after the words around it have gone',
      ['tenant:northwind-1040:shipment:parcels', 'tenant:northwind-1041:shipment:parcels'],
      ['tenant…1040…parcels', 'tenant…1041…parcels'],
    ],
    [
      'a UUID, which is shortened before a word is lost',
      ['order/0b9c2a9e-1b1d-4c58-8a31-141e8f6b7c2f/paid', 'order/c10f77aa-7b1d-4c58-9a32-d41e8f6b0020/paid'],
      ['order/0b9c…7c2f/paid', 'order/c10f…0020/paid'],
    ],
    [
      'one long word',
      [`${'x'.repeat(30)}1`, `${'x'.repeat(30)}2`],
      [`${'x'.repeat(17)}…x1`, `${'x'.repeat(17)}…x2`],
    ],
    ['emoji', ['😀'.repeat(20)], [`${'😀'.repeat(9)}…`]],
    ['separators alone', ['.'.repeat(30)], ['…']],
  ])('keep what tells them apart: %s', (_, names, expected) => {
    expect(shorten(names)).toEqual(expected);
  });

  it('lose the same whole words, and keep their first and last segment', () => {
    const regions = ['ap-southeast-1', 'eu-west-1', 'eu-north-1'];
    const names = regions.map((region) => `prod.${region}.customs-declaration-service.outbound`);
    expect(shorten(names, 36)).toEqual(regions.map((region) => `prod.${region}.customs…outbound`));
    expect(shorten(names, 28)).toEqual(regions.map((region) => `prod.${region}…outbound`));
  });

  it('lose a code before their words, unless the code tells them apart', () => {
    const [one, two] = ['a9871c9e-1b1d-4c58-8a31-141e8f6bea74', '60b577aa-7b1d-4c58-9a32-d41e8f6b2a29'];
    expect(shorten([`Patient/${one}/Coverage/70528`, `Patient/${two}/Coverage/70540`], 22)).toEqual([
      'Patient…Coverage/70528',
      'Patient…Coverage/70540',
    ]);
    expect(shorten([`Patient/${one}/Coverage`, `Patient/${two}/Coverage`], 22)).toEqual([
      '…a987…ea74/Coverage',
      '…60b5…2a29/Coverage',
    ]);
    expect(shorten([`order/${one}`, `order/${two}`], 10)).toEqual(['…a987…ea74', '…60b5…2a29']);
  });

  it.each([
    [['subscription-4821377'], 11, '…4821377'],
    [['subscription-4821377', 'subscription-4821402'], 11, '…4821377'],
    [['subscription-4821377', 'subscription-5930211'], 8, '…4821377'],
    [['subscription-4821377', 'subscription-4821402'], 14, 'subscr…4821377'],
    [['subscription-48213771234', 'subscription-59302111234'], 13, '…48213771234'],
    [['subscription:482', 'subscription:593'], 6, '…482'],
    [['eu.subscription-4821377', 'us.subscription-4821377'], 11, 'eu…'],
  ])('keep a number at the end longer than its word: %j in %i characters', (names, most, expected) => {
    expect(shorten(names, most)[0]).toBe(expected);
  });

  it('count an ellipsis as two characters in a drawing', () => {
    expect(shortenerOf([])('shop.billing.invoice.paid', 13, true)).toBe('…paid');
    expect(shortenerOf([])('shop.billing.invoice.paid', 14, true)).toBe('…invoice.paid');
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

  it('fit their room, lose no character, and cut none in half', async () => {
    const part = fc.oneof(
      fc.string({ unit: 'grapheme', maxLength: 6 }),
      fc.constantFrom('.', '-', 'live', '0042'),
    );
    const name = fc.array(part, { minLength: 1, maxLength: 12 }).map((parts) => parts.join(''));
    await fc.assert(
      fc.property(
        fc.array(name, { minLength: 1, maxLength: 5 }),
        fc.integer({ min: 1, max: 30 }),
        fc.boolean(),
        (names, most, isType) => {
          const parts = cutAmong(names)(names[0], (text) => text.length <= most, isType);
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
