import { AssertionError } from 'node:assert';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { errorHeadline } from './error-headline.js';
import { limits } from '../limits.js';

const headlineOf = (message: string, stack?: string) => errorHeadline({ type: null, message, stack });
const captured = JSON.parse(
  readFileSync(path.join(import.meta.dirname, '../../../test-bed/support/captured-errors.json'), 'utf8'),
);

describe('The headline of an error', () => {
  it('gives the status and the reason of the errors that were captured from running libraries', () => {
    expect(Object.fromEntries(captured.map(({ name, error }) => [name, errorHeadline(error)]))).toEqual({
      'spring-502-html': '502 · Bad Gateway',
      'spring-503-json': '503 · Clearing is closed for maintenance',
      'spring-422-problem': '422 · Mandate MD-20931 was revoked by the debtor',
      'spring-refused': 'ConnectException — I/O error on POST request for "127.0.0.1:47471": null',
      'spring-409-wrapped': '409 · The cut-off time for same-day settlement has passed',
      'feign-400-json': '400 · Postal code does not match the city (recipient.postalCode)',
      'feign-429-json': '429 · Quota of 600 requests per minute exceeded',
      'feign-timeout': 'Read timed out',
      'hibernate-unique':
        '23505 · Unique index or primary key violation: "PUBLIC.UK_INVOICE_NUMBER_INDEX_9 ON PUBLIC.INVOICE(INVOICE_NUMBER NULLS FIRST) VALUES ( /* 1 */ \'INV-2025-0412\' )"',
      'hibernate-too-long':
        '22001 · Value too long for column "REFERENCE CHARACTER VARYING(20)": "\'PO-2025-000481/warehouse-north\' (30)"',
      'hibernate-optimistic-lock':
        'Row was updated or deleted by another transaction (or unsaved-value mapping was incorrect): [com.example.billing.Invoice#1]',
      'requests-429': '429 · Too Many Requests — 127.0.0.1',
      'requests-refused': '[Errno 111] Connection refused',
      'requests-timeout':
        "Read timed out. (read timeout=1) — HTTPConnectionPool(host='127.0.0.1', port=42799)",
      'httpx-504': '504 · Gateway Timeout — 127.0.0.1',
      'httpx-refused': '[Errno 111] Connection refused',
      'sqlalchemy-unique': 'UNIQUE constraint failed: labels.tracking_number',
      'sqlalchemy-no-column': 'no such column: printed_at',
      'pydantic-one-error': 'weight_kg: Input should be greater than 0',
      'pydantic-several-errors':
        'Input should be a valid number, unable to parse string as a number — weight_kg',
      'boto3-s3-no-such-key': 'The specified key does not exist.',
      'boto3-dynamodb-throttled':
        'The level of configured provisioned throughput for the table was exceeded. Consider increasing your provisioning level with the UpdateTable API.',
      'axios-503': 'Request failed with status code 503',
      'axios-refused': 'connect ECONNREFUSED 127.0.0.1:47471',
      'axios-timeout': 'ECONNABORTED · timeout of 1500ms exceeded',
      'axios-402-wrapped': 'Request failed with status code 402',
      'prisma-validation': 'Invalid value provided. Expected Int, provided String. — Argument `totalCents`',
      'prisma-unique': 'P2002 · Unique constraint failed on the fields: (`number`)',
      'prisma-not-found':
        'P2025 · No record was found for an update. — An operation failed because it depends on one or more records that were required but not found',
      'zod-one-issue': 'Invalid input: expected string, received undefined (orderId)',
      'zod-several-issues': 'Invalid option: expected one of "EUR"|"USD" (currency)',
      'aws-js-s3-access-denied': 'Access Denied',
      'aws-js-s3-502-html': 'mismatched tags <hr> and </body>. — @aws-sdk XML parse error',
      'aws-js-dynamodb-condition': 'The conditional request failed',
    });
  });

  it.each([
    'The account was closed',
    'No answer within 10,000 ms',
    'The receiver answered 503 Service Unavailable',
    '503 tasks are waiting',
    'Order 404 not found',
    'Cannot ship order 4711: customer 17 has no address on file in the CRM',
    "ENOENT: no such file or directory, open '/data/in/orders-2026-11-03.csv'",
    'Could not deliver webhook {"id":7,"message":"Hello Anna"}',
    'Could not sync order 412 {"id":412,"title":"Blue shoes"}',
    'Unknown series in rate(orders[5m])',
    'Unexpected token \'<\', "<!DOCTYPE "... is not valid JSON',
    'Unexpected token \'<\', "<?xml vers"... is not valid JSON',
    'Element <body> is missing from the template invoice.html',
    'Expected <title> element in feed but found none',
    'Failed to send email {"to":"ann","body":"Thank you for your order"}',
    'Validation failed: email is required',
    'Authentication failed against the database server, the provided database credentials for `app` are not valid',
    'Access to the resource sqs.eu-west-1.amazonaws.com/123456789012/orders is denied.',
    'The mailbox is full, so this was dropped: {"to":"ann","message":"Hello Ann, here is your code"}',
    'Your card was declined. Ask the customer for another one, which must not be a prepaid card.',
    'E11000 duplicate key error collection: shop.users index: email_1 dup key: { email: "ann@example.com" }',
    'Die Überweisung konnte nicht ausgeführt werden, weil das Konto des Empfängers aufgelöst wurde',
  ])('leaves "%s" as it is', (message) => {
    expect(headlineOf(message)).toBe(message);
  });

  it.each([
    'Failed to send email: {"to":"ann@example.com","body":"Thank you for your order, Ann"}',
    'Failed to process event: {"type":"invoice.paid","description":"Subscription renewal for March"}',
    'Product sync failed: {"id":412,"isDefault":true,"title":"Blue shoes"}',
    'Customer has unpaid invoices: {"zipCode":"10115","description":"Premium plan customer"}',
    "Error in export: {'id': 7, 'text': 'Dear Ann, see you soon'}",
  ])('does not take the payload in %s for a reason', (message) => {
    expect(headlineOf(message)).toBe(message);
  });

  it('keeps the whole difference of an assertion', () => {
    const { message } = new AssertionError({
      actual: { message: 'hello there', total: 1 },
      expected: { message: 'hello there', total: 2 },
      operator: 'deepStrictEqual',
    });
    expect(headlineOf(message)).toMatch(
      /^Expected values to be strictly deep-equal: .*\+ total: 1.* - total: 2/,
    );
  });

  it('keeps the number of a root cause that has no other message', () => {
    const stack =
      'Error: No label\n    at ship (/app/a.js:1:1)\nCaused by: HttpError: 401\n    at call (/app/b.js:2:1)';
    expect(headlineOf('No label', stack)).toBe('401 · No label');
    expect(headlineOf('42')).toBe('42');
  });

  it.each([
    [
      'Refund for order 4711 failed: 402 {"error":{"message":"Insufficient funds"}}',
      '402 · Insufficient funds — Refund for order 4711 failed',
    ],
    ['Request failed (503): {"message":"Down"}', '503 · Down'],
    ['503 {"message":"Down"}', '503 · Down'],
    [
      '401 Client Error: Unauthorized for url: https://s3/cret@api.bank.example/v1/charges',
      '401 · Unauthorized',
    ],
    [
      'Upload rejected: <?xml version="1.0"?><Error><Message>Request has expired</Message></Error>',
      'Request has expired — Upload rejected',
    ],
    ['Invalid JSON response: <html><head><title>502 Bad Gateway</title></head></html>', '502 · Bad Gateway'],
    [
      'Price element not found on page: <!DOCTYPE html><html><title>Acme Shop</title></html>',
      'Price element not found on page — Acme Shop',
    ],
    [
      'Invalid signature on webhook: <?xml version="1.0"?><event><message>Payment received</message></event>',
      'Invalid signature on webhook — Payment received',
    ],
    [
      'Token refresh failed: {"error_description":"The token was revoked"}',
      'The token was revoked — Token refresh failed',
    ],
    [
      'Failed to process job {"id":7,"customer":"ann"}: connect ECONNREFUSED 10.0.0.7:5432',
      'connect ECONNREFUSED 10.0.0.7:5432 — Failed to process job {"id":7,"customer":"ann"}',
    ],
    [
      'Unhandled event type: {"details":{"description":"Address changed"}}',
      'Address changed — Unhandled event type',
    ],
    [
      'Validation failed: {"email":["has already been taken"]}',
      'has already been taken (email) — Validation failed',
    ],
    ['Failed to pay: {"title":"Insufficient funds","status":402}', '402 · Insufficient funds'],
    [
      'Failed to create invoice: {"message":"The customer is archived"}',
      'The customer is archived — Failed to create invoice',
    ],
    [
      '401 Client Error: Unauthorized for url: https://api.bank.example/v1/charges?key=1',
      '401 · Unauthorized — api.bank.example',
    ],
    [
      'Invalid JSON response: <html><head><title>Sign in</title></head></html>',
      'Invalid JSON response — Sign in',
    ],
    [
      'Payment declined: <?xml version="1.0"?><result><code>51</code><message>Insufficient funds</message></result>',
      'Payment declined — Insufficient funds',
    ],
    [
      'Unexpected response from provider: <!DOCTYPE html><html><title>Down for maintenance</title></html>',
      'Unexpected response from provider — Down for maintenance',
    ],
    ['{"title":"Insufficient funds"} (attempt 2 of 3)', 'Insufficient funds'],
    [
      'Sync failed for {"id":7,"title":"Blue shoes"} because the database is read-only',
      'the database is read-only — Sync failed for {"id":7,"title":"Blue shoes"}',
    ],
    ['Slack API error 429: {"error":"ratelimited"}', '429 · ratelimited — Slack API error'],
    ['[31m"weight" must be at most 31.5[0m', '"weight" must be at most 31.5'],
  ])('keeps the status and the words of an application that throws %s', (message, expected) => {
    expect(headlineOf(message)).toBe(expected);
  });

  it.each([
    [
      'Jackson',
      'Cannot deserialize value of type `com.example.Order` from Array value (token `JsonToken.START_ARRAY`)\n at [Source: REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); line: 1, column: 1]',
      'Cannot deserialize value of type `com.example.Order` from Array value (token `JsonToken.START_ARRAY`)',
    ],
    [
      'jsonschema',
      "{'id': 7, 'title': 'Blue shoes'} is not of type 'array'\n\nFailed validating 'type' in schema:\n    {'type': 'array'}\n\nOn instance:\n    {'id': 7, 'title': 'Blue shoes'}",
      "{'id': 7, 'title': 'Blue shoes'} is not of type 'array'",
    ],
    [
      'Joi',
      '{\n  "title": "Blue shoes",\n  "price" [31m[1][0m: "x"\n}\n[31m\n[1] "price" must be a number[0m',
      '[1] "price" must be a number — { "title": "Blue shoes", "price" [1]: "x" }',
    ],
    [
      'subprocess',
      `Command '['render', '{"id": 7, "title": "Blue shoes"}']' returned non-zero exit status 1.`,
      `Command '['render', '{"id": 7, … shoes"}']' returned non-zero exit status 1.`,
    ],
    ...['Throttled', 'Internal server error'].map((reason) => [
      'graphql-request',
      `${reason}: {"response":{"errors":[{"message":"${reason}"}],"status":200,"headers":{}},"request":{"query":"mutation($i:In){a(i:$i)}","variables":{"i":{"title":"Blue shoes"}}}}`,
      reason,
    ]),
    [
      'Elasticsearch',
      '400 Bad Request: "{"error":{"type":"mapper_parsing_exception","reason":"failed to parse field [price] of type [float]","caused_by":{"type":"number_format_exception","reason":"For input string: \\"abc\\""}},"status":400}"',
      '400 · For input string: "abc" — failed to parse field [price] of type [float]',
    ],
    [
      'jsonschema, with a member named message,',
      "{'to': 'a@b.example', 'message': 'Your order has shipped'} is not of type 'array'",
      "{'to': 'a@b.example', 'message … shipped'} is not of type 'array'",
    ],
    [
      'Joi, with a member named code,',
      '{\n  "code": "SUMMER",\n  "title": "Summer sale",\n  "sku" [1]: -- missing --\n}\n\n[1] "sku" is required',
      '[1] "sku" is required — { "code": "SUMMER", "title": "Summer sale", "sku" [1]: -- missing -- }',
    ],
    [
      "subprocess's timeout",
      `Command '['render', '{"title": "Blue shoes"}']' timed out after 30 seconds`,
      `Command '['render', '{"title": … shoes"}']' timed out after 30 seconds`,
    ],
    [
      'Jackson, before the name of the field,',
      'Cannot deserialize value of type `int` from Object value\n at [Source: (String)"{"qty":{"en":"Blue"}}"; line: 1, column: 8] (through reference chain: Order["qty"])',
      'Cannot deserialize value of type `int` from Object value (through reference chain: Order["qty"])',
    ],
    [
      "Elasticsearch's preview",
      `400 {"error":{"type":"mapper_parsing_exception","reason":"failed to parse field [created] of type [date]. Preview of field's value: '04/01/2027'","caused_by":{"type":"illegal_argument_exception","reason":"failed to parse date field"}}}`,
      '400 · failed to parse field [created] of type [date]',
    ],
    [
      "Node's deepEqual",
      "Expected values to be loosely deep-equal:\n\n{\n  id: 7,\n  title: 'Blue shoes'\n}\n\nshould loosely deep-equal\n\n{}",
      "Expected values to be loosely deep-equal: { id: 7, title: 'Blue shoes' } should loosely deep-equal {}",
    ],
  ])('tells the reason from the input that %s repeats', (_, message, expected) => {
    expect(headlineOf(message)).toBe(expected);
  });

  it.each([
    "expected { id: 7, title: 'Blue shoes' } to have property 'sku'",
    "{'id': 7, 'title': 'Blue shoes'} != {'id': 8}",
    "[{'title': 'Blue shoes'}, {'title': 'Blue shoes'}] has non-unique elements",
    '{"id":7,"title":"Blue shoes"} could not be saved',
    'Cannot ship order {"id":7,"sku":"A"}, will not retry',
    'Price is below cost: {"sku":"A-1","price":3} (expected at least 5)',
    'Failed to send {"to":"a@b.example"}. Mailbox is full.',
  ])('keeps the order of the words in %s', (message) => {
    expect(headlineOf(message)).toBe(message);
  });

  it.each([
    ['{"title":"Insufficient funds","status":402} - will not retry', '402 · Insufficient funds'],
    ['{"title":"Account is frozen","status":403}: POST /v1/charges', '403 · Account is frozen'],
    [
      'Sync failed for {"id":7,"title":"Blue shoes"}: connection refused',
      'connection refused — Sync failed for {"id":7,"title":"Blue shoes"}',
    ],
    [
      "{'sku': ['Missing data for required field.'], 'title': ['Unknown field.']}",
      'Missing data for required field. (sku)',
    ],
  ])('finds the reason in or behind the object of %s', (message, expected) => {
    expect(headlineOf(message)).toBe(expected);
  });

  it.each([
    [
      'the line after an excerpt of code',
      '\nInvalid `prisma.user.create()` invocation in\n/app/src/users.ts:14:36\n\n  11 \n  12 export async function add(email) {\n  13   // no duplicates are expected\n→ 14   await prisma.user.create(\nUnique constraint failed on the fields: (`email`)',
      'Unique constraint failed on the fields: (`email`)',
    ],
    [
      'the line after a printed object',
      '\nInvalid `prisma.user.create()` invocation:\n\n{\n  data: {\n    name: "Ann Lee",\n+   email: String\n  }\n}\n\nArgument `email` is missing.',
      'Argument `email` is missing.',
    ],
    [
      'a dictionary of Python',
      "Error code: 429 - {'error': {'message': \"You've exceeded your current quota\", 'type': 'insufficient_quota', 'param': None}}",
      "429 · You've exceeded your current quota",
    ],
    [
      'JSON that is cut off',
      'HTTP 500: {"id":12345678901234567890,"error":{"message":"Ledger 9007199254740993 is froz',
      '500 · Ledger 9007199254740993 is froz',
    ],
    [
      'a list of errors below a vague message',
      '422 Unprocessable Entity: {"message":"Validation Failed","errors":[{"field":"title","message":"A title is required"}]}',
      '422 · A title is required',
    ],
    [
      'complaints under the names of fields',
      'Request failed with status 400: {"email":["has already been taken"]}',
      '400 · has already been taken (email)',
    ],
    [
      'escaped JSON',
      '502 Bad Gateway: "{\\"error\\":{\\"message\\":\\"The upstream is draining\\"}}"',
      '502 · The upstream is draining',
    ],
    [
      'JSON within JSON',
      'status 400: {"error":"{\\"detail\\":\\"The mandate is unknown\\"}"}',
      '400 · The mandate is unknown',
    ],
    [
      'a SOAP fault',
      'HTTP 500: <?xml version="1.0"?><soap:Envelope><soap:Body><soap:Fault><faultcode>soap:Server</faultcode><faultstring>Tariff 17 has expired</faultstring></soap:Fault></soap:Body></soap:Envelope>',
      '500 · Tariff 17 has expired',
    ],
    [
      'an XML document',
      '<?xml version="1.0"?>\n<Error><Code>SlowDown</Code><Message>Please reduce your request rate.</Message><RequestId>4442587F</RequestId></Error>',
      'Please reduce your request rate.',
    ],
    [
      'a page with a vague title',
      '<!DOCTYPE html><html><head><title>Error</title></head><body><pre>Cannot POST /v2/labels</pre></body></html>',
      'Cannot POST /v2/labels',
    ],
    [
      'a page whose title is the status',
      '<html><head><title>503 Service Unavailable</title></head><body><h1>Service Unavailable</h1><p>We are back at 6 &amp; sorry</p></body></html>',
      '503 · Service Unavailable — We are back at 6 & sorry',
    ],
    [
      'a nested cause',
      "HTTPSConnectionPool(host='bank.example', port=443): Max retries exceeded with url: /v1/pay (Caused by NewConnectionError('<urllib3.connection.HTTPSConnection object at 0x7f3a2c1d>: Failed to establish a new connection: [Errno 111] Connection refused'))",
      'Connection refused — Failed to establish a new connection',
    ],
    [
      'the arguments of an exception',
      "('Connection aborted.', RemoteDisconnected('Remote end closed connection without response'))",
      'Remote end closed connection without response',
    ],
    [
      'a tuple',
      "(pymysql.err.OperationalError) (1213, 'Deadlock found when trying to get lock; try restarting transaction')\n[SQL: UPDATE a SET b = 1]",
      'Deadlock found when trying to get lock; try restarting transaction',
    ],
    [
      'the output of a command',
      'Command failed: pg_dump --format=custom billing\npg_dump: error: permission denied for table invoices\n',
      'pg_dump: error: permission denied for table invoices',
    ],
    [
      'a traceback',
      'Traceback (most recent call last):\n  File "/app/pay.py", line 3, in pay\n    raise Declined("not today")\npay.Declined: The card was reported stolen',
      'The card was reported stolen',
    ],
    [
      'an object that prints its members',
      "Validation failed for classes [com.acme.Order] during persist time for groups [jakarta.validation.groups.Default, ]\nList of constraint violations:[\n\tConstraintViolationImpl{interpolatedMessage='must not be blank', propertyPath=name, rootBeanClass=class com.acme.Order}\n]",
      'must not be blank',
    ],
  ])('finds the reason in %s', (_, message, expected) => {
    expect(headlineOf(message)).toBe(expected);
  });

  it.each([
    [
      'what was tried, and takes no number for a status',
      'Could not import the file of order 503, because port 443 of the warehouse is closed for 500 ms',
      'because port 443 of the warehouse is closed for 500 ms — Could not import the file of order 503',
    ],
    [
      'a request',
      'I/O error on POST request for "https://bank.example/clearing/v2/transfers": Connection reset',
      'Connection reset — I/O error on POST request for "bank.example"',
    ],
    [
      'a statement',
      "could not execute statement [Duplicate entry 'INV-1' for key 'invoice.number'] [insert into invoice (number) values (?)]",
      "Duplicate entry 'INV-1' for key 'invoice.number' — could not execute statement",
    ],
    [
      'the parameters of a statement',
      '(psycopg2.errors.NotNullViolation) null value in column "email" of relation "customers" violates not-null constraint\nDETAIL:  Failing row contains (1, null).\n\n[SQL: INSERT INTO customers VALUES (%(a)s)]\n[parameters: {\'message\': \'Dear Ann, hello\'}]',
      'null value in column "email" of relation "customers" violates not-null constraint',
    ],
    [
      'the wrappers of Go',
      'charge order 4711: call the payment service: Post "http://pay.internal:8080/v1/charges": dial tcp 10.0.3.7:8080: connect: connection refused',
      'connection refused — charge order 4711: call the payment service: Post "pay.internal:8080": dial tcp 10.0.3.7:8080: connect',
    ],
    [
      'a request id',
      'User: arn:aws:sts::123456789012:assumed-role/billing-worker/i-0abc is not authorized to perform: sqs:SendMessage (Service: Sqs, Status Code: 403, Request ID: 7a62c49f)',
      '403 · arn:aws:sts::123456789012:assumed-role/billing-worker/i-0abc is not authorized to perform: sqs:SendMessage — User',
    ],
    [
      'the announcement of a status',
      'Response status code does not indicate success: 503 (Service Unavailable).',
      '503 · Service Unavailable',
    ],
    [
      'the text of a status',
      '400 Bad Request: "The IBAN has a wrong checksum"',
      '400 · The IBAN has a wrong checksum',
    ],
  ])('moves or drops %s', (_, message, expected) => {
    expect(headlineOf(message)).toBe(expected);
  });

  it.each([
    ['the type', { type: 'HTTP_503', message: 'Back at six' }],
    [
      'a printed property',
      {
        type: 'Error',
        message: 'Back at six',
        stack: 'Error: Back at six\n    at pay (a.js:1:2)\n  status: 503',
      },
    ],
    [
      'a wrapper',
      {
        type: 'A',
        message: 'HTTP 503',
        stack: 'A: HTTP 503\n\tat a.B.c(B.java:1)\nCaused by: C: Back at six',
      },
    ],
    [
      'a cause',
      {
        type: 'A',
        message: 'Back at six',
        stack: 'A: Back at six\n\tat a.B.c(B.java:1)\nCaused by: C: HTTP 503',
      },
    ],
  ])('takes the status from %s', (_, error) => {
    expect(errorHeadline(error)).toBe('503 · Back at six');
  });

  it('reads the whole message of a cause', () => {
    const cause = `HTTP 409: {"ids":[${'1234,'.repeat(1_000)}1],"message":"The batch is sealed"}`;
    const stack = `A: Could not settle\n\tat a.B.c(B.java:1)\nCaused by: C: ${cause}\n\tat a.B.d(B.java:2)`;
    expect(headlineOf('Could not settle', stack)).toBe('409 · The batch is sealed');
  });

  it('drops the colours of a terminal', () => {
    expect(headlineOf('\u001b[31mThe disk is full\u001b[0m')).toBe('The disk is full');
  });

  it('gives the beginning and the end of a long message without a shape', () => {
    expect(headlineOf(`First ${'and so on '.repeat(500)}last`)).toMatch(/^First and so on .* … .* on last$/);
  });

  it('is empty if there is nothing to say', () => {
    expect(['', ' \n\0'].map((message) => headlineOf(message))).toEqual(['', '']);
  });

  it.each([
    'a',
    ' ',
    '{',
    '{"a":',
    '[',
    '<',
    '<html><p>',
    '<EOL>',
    '"',
    "('",
    '\\',
    '503 ',
    'a: ',
    'a\n',
    '\n ',
    '\0a',
    '🙂',
    '\ud83d',
    'http://',
    'Caused by ',
    '{"message":"',
    'message=',
    '&#1;',
  ])('is one short and well-formed line for a message that repeats %j', (unit) => {
    // Processor time, because other processes on a busy machine must not count.
    const before = process.cpuUsage();
    for (const start of ['', 'HTTP 500: {"message":"', '<html><title>', 'a b\n']) {
      const message = start + unit.repeat(100_000);
      for (const line of [
        headlineOf(message),
        headlineOf(message, `A: b\n\tat a.B.c(B.java:1)\nCaused by: C: ${message}`),
      ]) {
        expect(line.length).toBeLessThanOrEqual(limits.listedErrorCharacters);
        expect(line).not.toMatch(/[\p{Cc}\p{Cs}]/u);
      }
    }
    const { user, system } = process.cpuUsage(before);
    expect((user + system) / 1_000).toBeLessThan(2_000);
  });
});

it('shortens the quoted command of a failed process, so that its status stays in sight', () => {
  const message = `Command '['convert', '/var/exports/in.pdf', 'out.png']' returned non-zero exit status 137.`;
  expect(errorHeadline({ type: 'CalledProcessError', message })).toBe(
    `Command '['convert',…]' returned non-zero exit status 137.`,
  );
});
