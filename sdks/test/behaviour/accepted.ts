import type { Entry } from './differences.js';

const failsReturned = 'A returned error fails the attempt';
const masksQueries = 'Stored errors lose the values of query parameters';
const requiredResult = 'A typed job of Node whose result is too large';
const sendsReason = 'send the reason for a missing result as `resultError`, and log no warning';
const storesLess = 'The Node worker stores and logs less of what a handler throws';
const storesValues = 'is stored as the list of their values';

/** The intended differences from the last release, by subject. The next release empties the list. */
export const accepted: Record<string, readonly Entry[]> = {
  'values in node': [
    {
      changelog: sendsReason,
      outcomes: {
        cycle: 'COMPLETED null, work 1',
        'failed-future-beside-data': 'COMPLETED null, work 1',
        'failed-future-in-map': 'COMPLETED null, work 1',
        iterator: 'COMPLETED null, work 1',
        'not-a-number': 'COMPLETED null, work 1',
        'response-ok': 'COMPLETED null, work 1',
        set: 'COMPLETED null, work 1',
        'too-large': 'COMPLETED null, work 1',
      },
    },
    {
      changelog: failsReturned,
      outcomes: {
        'error-as-value': 'DEAD Error, 2 attempts, work 2, warns',
        'failed-future-in-list': 'DEAD Error, 2 attempts, work 4, warns',
        'failed-future-in-list-with-data': 'DEAD Error, 2 attempts, work 2, warns',
        'required-result-is-error': 'DEAD Error, 2 attempts, work 2, warns',
        'response-not-ok': 'DEAD RESPONSE_NOT_OK, 2 attempts, work 2, warns',
      },
    },
    { changelog: storesValues, outcomes: { 'futures-in-list': 'COMPLETED [7,7], work 2' } },
    { changelog: requiredResult, outcomes: { 'required-result-too-large': 'COMPLETED null, work 1' } },
  ],
  'values in java': [
    {
      changelog: sendsReason,
      outcomes: {
        cycle: 'COMPLETED null, work 1',
        'failing-named-iterator': 'COMPLETED null, work 2',
        'too-large': 'COMPLETED null, work 1',
      },
    },
    {
      changelog: failsReturned,
      outcomes: {
        'error-as-value': 'DEAD java.lang.IllegalArgumentException, 2 attempts, work 2, warns',
        'failed-future-in-list-with-data':
          'DEAD java.util.concurrent.CompletionException, 2 attempts, work 2, warns',
        'response-not-ok': 'DEAD RESPONSE_NOT_OK, 2 attempts, work 2, warns',
      },
    },
  ],
  'values in python': [
    {
      changelog: sendsReason,
      outcomes: {
        cycle: 'COMPLETED null, work 1',
        'not-a-number': 'COMPLETED null, work 1',
        'response-ok': 'COMPLETED null, work 1',
        'too-large': 'COMPLETED null, work 1',
      },
    },
    {
      changelog: failsReturned,
      outcomes: {
        'error-as-value': 'DEAD ValueError, 2 attempts, work 2, warns',
        'failed-future-in-list': 'DEAD ValueError, 2 attempts, work 4, warns',
        'failed-future-in-list-with-data': 'DEAD ValueError, 2 attempts, work 2, warns',
        'failed-future-in-map': 'DEAD ValueError, 2 attempts, work 2, warns',
        'response-not-ok': 'DEAD RESPONSE_NOT_OK, 2 attempts, work 2, warns',
      },
    },
    { changelog: storesValues, outcomes: { 'futures-in-list': 'COMPLETED [7,7], work 2' } },
  ],
  'payloads in python': [
    {
      changelog: 'Python applies every serializer and validator of a payload or a result',
      outcomes: {
        base64: `stores "QWRh", COMPLETED "'Ada'"`,
        euros: `stores {"amount":2000}, COMPLETED "Charge(amount=Decimal('20'))"`,
        'euros-beside-named-tuple': `stores {"amount":2000,"to":[1,2]}, COMPLETED "Ride(amount=Decimal('20'), to=Point(x=1, y=2))"`,
        'euros-sent-as-cents': `stores {"amount":2000}, COMPLETED "Charge(amount=Decimal('20'))"`,
      },
    },
    {
      changelog: "Pydantic's conversions apply to Python's dataclasses and plain values",
      outcomes: {
        'text-for-number': 'stores {"id":"7"}, COMPLETED "Order(id=7, total=None)"',
      },
    },
  ],
  'errors in node': [
    {
      changelog: storesLess,
      outcomes: {
        data: 'COMPLETED "NOT_AN_ERROR: {code:7,auth:[left out]} | {cause:{code:7,auth:[left out]}}", 2 attempts',
        'data-of-call':
          'COMPLETED "NOT_AN_ERROR: {url:[left out],method:[left out],headers:[left out]} | {cause:{url:[left out],method:[left out],headers:[left out]}}", 2 attempts',
        'dom-exception': 'COMPLETED "TimeoutError: Too late. | {code:23}", 2 attempts',
        'error-in-class': 'COMPLETED "Error: Failed. | {}", 2 attempts',
        fields: 'COMPLETED "Error: Failed. | {}", 2 attempts',
        'large-entity': 'COMPLETED "Error: Failed. | {}", 2 attempts',
        'many-errors':
          'COMPLETED "AggregateError:  | {errors:[{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},{},[left out]]}", 2 attempts',
        'nested-finding':
          'COMPLETED "NOT_AN_ERROR: [{property:billing,children:[{property:zip,message:No number.}]}] | {cause:[{property:billing,children:[{property:zip}]}]}", 2 attempts',
        'private-fields': 'COMPLETED "DriverError: Refused. | {}", 2 attempts',
        'reason-in-header':
          'COMPLETED "NOT_AN_ERROR: {response:[left out]} | {cause:{response:[left out]}}", 2 attempts',
        text: 'COMPLETED "NOT_AN_ERROR: Failed. | {cause:Failed.}", 2 attempts',
        'wrapped-pause-without-key': 'COMPLETED "Error: Failed. | {cause:{}}", 2 attempts',
      },
    },
    {
      changelog: masksQueries,
      outcomes: {
        'url-with-mail': 'COMPLETED "Error: No answer from https://shop:8443?to=***. | {}", 2 attempts',
      },
    },
  ],
  limits: [
    {
      changelog: 'Limit keys take turns',
      outcomes: {
        'no limit, a worker for each type': 'a3 b2 urgent keyless a1 b1 a2',
        'no limit, one worker': 'urgent keyless a1 b1 a2 b2 a3',
        'own rate of a key, a worker for each type': 'a3 b2 urgent keyless b1',
        'own rate of a key, one worker': 'urgent keyless a1 b1 b2',
        'own slots of a key, a worker for each type': 'a3 b2 keyless a1, then urgent a2, then b1',
        'own slots of a key, one worker': 'urgent keyless a1 a2, then b1 a3, then b2',
        'paused key, a worker for each type': 'b2 urgent keyless b1',
        'paused key, one worker': 'urgent keyless b1 b2',
        'rate per key, one worker': 'urgent keyless a1',
        'rate with a burst, one worker': 'urgent keyless a1',
        'slots of both kinds, a worker for each type': 'a3 b2, then urgent keyless, then a1 b1, then a2',
        'slots of both kinds, one worker': 'urgent keyless, then a1 b1, then a2 b2, then a3',
        'slots per key, a worker for each type': 'a3 b2 keyless, then urgent a1, then b1 a2',
        'slots per key, one worker': 'urgent keyless a1, then b1 a2, then b2 a3',
        'slots, a worker for each type': 'a3 b2, then urgent keyless, then a1 b1, then a2',
        'slots, one worker': 'urgent keyless, then a1 b1, then a2 b2, then a3',
      },
    },
  ],
  'stored errors': [
    { changelog: masksQueries, outcomes: { 'address in a query': 'GET https://host:8443?to=*** failed' } },
  ],
};
