import { describe, expect, it } from '@jest/globals';
import { tokensOfPath } from './path-tokens.js';

describe('The path of a URL', () => {
  it.each([
    'ProcessOrderWebhookV2Handler',
    'OAuth2CallbackHandlerFunction',
    'notify-after-S3-upload-finished',
    'Export2027AccountingOrders',
  ])('has no token in the name %s', (name) => {
    expect(tokensOfPath(`/api/${name}`)).toEqual([]);
  });

  it.each(['q7KdP2mXw9RtB4nZc8VhL3sJ', 'orders-webhook-q7KdP2mXw9Rt'])('has the token %s', (token) => {
    expect(tokensOfPath(`/hooks/${token}/send`)).toEqual([token]);
  });
});
