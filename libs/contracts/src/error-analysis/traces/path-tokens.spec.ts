import { hash } from 'node:crypto';
import { describe, expect, it } from '@jest/globals';
import { maskClearTokens, tokensOfPath } from './path-tokens.js';

describe('The path of a URL', () => {
  it.each([
    'ProcessOrderWebhookV2Handler',
    'OAuth2CallbackHandlerFunction',
    'notify-after-S3-upload-finished',
    'Export2027AccountingOrders',
    'GetHTTPResponseForXMLExport',
    'CUSTOMER_ACCOUNT_SETTINGS',
    'paymentwebhookcallback',
    'rechnungsuebersichtsseite',
    'zamowienie-przetwarzanie-wysylka',
    'sales-report-2027-01-10-eu-west-1',
    'order-550e8400-e29b-41d4-a716-446655440000',
    '550E8400-E29B-41D4-A716-446655440000',
    '123456789012345678901234',
  ])('has no token in the name %s', (name) => {
    expect(tokensOfPath(`/api/${name}`)).toEqual([]);
  });

  it.each([
    'k3jx9q0z7bm2w8vt5nc1hd4r',
    '9f86d081884c7d659a2feaa0c55ad015',
    '12345678901234567890a123',
    'whk_9f86d081884c7d659a2f',
    '01ARZ3NDEKTSV4RRFFQ69G5FAV',
    'qKdPmXwRtBnZcVhLsJgY',
    'zkqvhdwmxbtjrfnpgcsl',
    'K7QX-2M9P-ZR4T-W8BN-C3VH',
  ])('has the token %s, which a stored push URL keeps', (token) => {
    expect(tokensOfPath(`/hooks/${token}/send`)).toEqual([token]);
    expect(maskClearTokens(`/hooks/${token}`, '***')).toBe(`/hooks/${token}`);
  });

  const small = 'abcdefghijklmnopqrstuvwxyz0123456789';
  const base62 = `${small}ABCDEFGHIJKLMNOPQRSTUVWXYZ`;
  it.each([small, '0123456789abcdef', base62, `${base62}-_`])('shows few random tokens of %s', (alphabet) => {
    const tokens = Array.from({ length: 4_500 }, (_, seed) =>
      Array.from(hash('sha512', String(seed), 'buffer'), (byte) => alphabet[byte % alphabet.length])
        .join('')
        .slice(0, 20 + (seed % 45)),
    );
    expect(tokens.filter((token) => tokensOfPath(`/${token}`).length === 0).length).toBeLessThan(3);
  });

  it.each(['q7KdP2mXw9RtB4nZc8VhL3sJ', 'orders-webhook-q7KdP2mXw9Rt'])('has the token %s', (token) => {
    expect(tokensOfPath(`/hooks/${token}/send`)).toEqual([token]);
  });
});
