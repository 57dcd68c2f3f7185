import { inspect } from 'node:util';
import { describe, expect, it } from '@jest/globals';
import { parseTrace } from './parse-trace.js';
import { rootCauseOf, withoutPackage } from './root-cause.js';

const reported = { type: 'Reported', message: 'failed' };
const causeOf = (...lines: string[]) => rootCauseOf(reported, parseTrace(lines.join('\r\n')).chains[0]);

describe('The root cause', () => {
  it('of Java is not the cause of a suppressed error, and may have its frame in a wrapper', () => {
    expect(
      causeOf(
        'a.Wrapper: failed',
        '\tat app//shop.Ledger$$SpringCGLIB$$0.book(<generated>)',
        '\tat app//shop.Orders.lambda$pay$3(Orders.java:7)',
        'Caused by: java.sql.SQLException: Deadlock',
        '\tat org.h2.Engine.run(Engine.java:1)',
        '\t... 2 more',
        '\tSuppressed: a.Closing',
        '\tCaused by: a.Closed',
      ),
    ).toEqual({
      type: 'java.sql.SQLException',
      message: 'Deadlock',
      function: 'shop.Orders.pay',
      place: 'Orders.java:7',
    });
  });

  it('of .NET Framework is in the first line', () => {
    expect(
      causeOf(
        'System.Exception: failed ---> System.FormatException: Bad',
        '   at Shop.Orders.<Pay>d__4.MoveNext() in C:\\shop\\Orders.cs:line 7',
        '   --- End of inner exception stack trace ---',
        '   at Shop.Worker.Run()',
      ),
    ).toEqual({
      type: 'System.FormatException',
      message: 'Bad',
      function: 'Shop.Orders.Pay',
      place: 'Orders.cs:7',
    });
  });

  it('of Node is found in the text of inspect', () => {
    const error = new Error('failed', { cause: new AggregateError([new RangeError('Too far')]) });
    expect(causeOf(inspect(error, { depth: 5 }))).toMatchObject({ type: 'RangeError', message: 'Too far' });
  });

  it.each([
    ['raise Reported("failed")', 'KeyError'],
    ['return load(key)', 'Reported'],
  ])('of a Python handler that fails at %j is the %s', (source, type) => {
    const start = [
      'Traceback (most recent call last):',
      '  File "/venv/site-packages/shop/rates.py", line 7, in rate',
    ];
    expect(
      causeOf(
        ...start,
        '    return cache[key]',
        "KeyError: 'EUR'",
        '',
        'During handling of the above exception, another exception occurred:',
        '',
        ...start,
        `    ${source}`,
        'Reported: failed',
      ),
    ).toMatchObject({ type, function: 'rate', place: 'rates.py:7' });
  });

  it('of Go is below the function that recovered', () => {
    expect(
      causeOf(
        'goroutine 1 [running]:',
        'main.run.func1()',
        '\t/app/main.go:3 +0x1',
        'panic({0x1, 0x2})',
        '\t/go/src/runtime/panic.go:7 +0x1',
        'example.com/shop.(*Order).Pay.func2(0x0)',
        '\t/app/order.go:9 +0x1',
      ),
    ).toEqual({ ...reported, function: 'shop.(*Order).Pay', place: 'order.go:9' });
  });

  it.each(['', 'at noon', 'Traceback', '#0 /app/a.php(3): pay()'])(
    'of the text %j is the reported error',
    (text) => {
      expect(causeOf(text)).toEqual(reported);
    },
  );
});

it.each([
  ['java.io.IOException', 'IOException'],
  ['System.IO.IOException', 'IOException'],
  ['com.acme.Orders.pay', 'Orders.pay'],
  ['card.declined', 'card.declined'],
  ['sqlite3.Error', 'sqlite3.Error'],
])('%s without its package is %s', (name, short) => {
  expect(withoutPackage(name)).toBe(short);
});
