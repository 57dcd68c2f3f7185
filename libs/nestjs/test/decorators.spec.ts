import { afterEach, describe, expect, it } from '@jest/globals';
import { Module, type INestApplicationContext, type Type } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { MemorySpool } from '@spool/client/testing';
import { OnTask, OnWorkerEvent, Processor, SpoolModule } from '../src/index.js';

@Module({})
class ApplicationModule {}

let app: INestApplicationContext | undefined;
afterEach(() => app?.close());

/** Returns the result of a task of each type, and the warnings. */
const run = async (processor: Type, ...types: string[]) => {
  const spool = new MemorySpool({ queues: { mails: {} } });
  const warnings: string[] = [];
  const warn = ({ message }: { message: string }) => warnings.push(message);
  app = await NestFactory.createApplicationContext(
    {
      module: ApplicationModule,
      imports: [SpoolModule.forRoot({ client: spool.client })],
      providers: [processor],
    },
    { logger: { log: () => undefined, warn, error: warn }, abortOnError: false },
  );
  for (const type of types) await spool.client.tasks.enqueue('mails', { type, payload: null });
  await spool.drain();
  await app.close();
  return { results: spool.tasks().map(({ result }) => result), warnings };
};

/** Replaces a method, as MikroORM's `@CreateRequestContext()` does. */
const Wrapped =
  ({ copiesMetadata = false } = {}) =>
  (_target: object, _name: string, descriptor: PropertyDescriptor): void => {
    const original = descriptor.value;
    descriptor.value = function (this: unknown, task: unknown) {
      return `wrapped ${original.call(this, task)}`;
    };
    for (const key of copiesMetadata ? Reflect.getMetadataKeys(original) : [])
      Reflect.defineMetadata(key, Reflect.getMetadata(key, original), descriptor.value);
  };

const Bound = (_target: object, _name: string, { value }: PropertyDescriptor): PropertyDescriptor => ({
  configurable: true,
  get() {
    return value.bind(this);
  },
});

describe('A decorator of a method', () => {
  it('keeps the handler in any order', async () => {
    @Processor('mails')
    class Mailer {
      @Wrapped() @OnTask('above') above() {
        return 'a';
      }
      @OnTask('below') @Wrapped() below() {
        return 'b';
      }
      @OnTask('outer') @Wrapped() @OnTask('inner') between() {
        return 'c';
      }
      @Wrapped({ copiesMetadata: true }) @OnTask('copied') copied() {
        return 'd';
      }
      @Bound @OnTask('getter') getter() {
        return this.above();
      }
    }
    expect(await run(Mailer, 'above', 'below', 'outer', 'inner', 'copied', 'getter')).toEqual({
      results: 'abccda'.split('').map((letter) => `wrapped ${letter}`),
      warnings: [],
    });
  });

  it('keeps a listener, which is called once', async () => {
    const calls: string[] = [];
    @Processor('mails')
    class Mailer {
      @OnTask() send() {}
      @Wrapped() @OnWorkerEvent('completed') above() {
        calls.push('above');
      }
      @Wrapped({ copiesMetadata: true }) @OnWorkerEvent('completed') copied() {
        calls.push('copied');
      }
    }
    await run(Mailer, 'mail');
    expect(calls).toEqual(['above', 'copied']);
  });

  it('refuses a second handler of its type', async () => {
    @Processor('mails')
    class Mailer {
      @Wrapped() @OnTask('mail') first() {
        return 'first';
      }
      @OnTask('mail') second() {
        return 'second';
      }
    }
    await expect(run(Mailer, 'mail')).rejects.toThrow('Mailer has two handlers of "mail": remove one.');
  });
});

describe.each<[string, (type: Type) => Type]>([
  ['a subclass', (type) => class extends type {}],
  ['a proxy', (type) => new Proxy(type, {})],
  [
    'itself with wrapped methods',
    (type) => {
      const descriptor = { ...Object.getOwnPropertyDescriptor(type.prototype, 'send') };
      Wrapped()(type.prototype, 'send', descriptor);
      Object.defineProperty(type.prototype, 'send', descriptor);
      return type;
    },
  ],
])('A decorator that replaces the class with %s', (_name, replace) => {
  it.each(['above', 'below'])('keeps the processor from %s', async (place) => {
    class Mailer {
      @OnTask() send() {
        return 'sent';
      }
    }
    if (place === 'above') Processor('mails')(Mailer);
    const replaced = replace(Mailer);
    if (place === 'below') Processor('mails')(replaced);
    expect((await run(replaced, 'mail')).results).toEqual([expect.stringContaining('sent')]);
  });
});

describe('A processor', () => {
  it('inherits handlers, and an override has only its own decorators', async () => {
    class Base {
      @Wrapped() @OnTask('inherited') inherited() {
        return 'base';
      }
      @OnTask('dropped') dropped() {
        return 'base';
      }
      @OnTask('old') renamed() {
        return 'base';
      }
      @OnTask('same') same() {
        return 'base';
      }
      @OnTask() others() {
        return 'other';
      }
    }
    @Processor('mails')
    class Mailer extends Base {
      override dropped() {
        return 'own';
      }
      @OnTask('new') override renamed() {
        return 'own';
      }
      @Wrapped() @OnTask('same') override same() {
        return 'own';
      }
    }
    const { results } = await run(Mailer, 'inherited', 'dropped', 'old', 'new', 'same');
    expect(results).toEqual(['wrapped base', 'other', 'other', 'own', 'wrapped own']);
  });

  it('has the handlers that a mixin copies to it', async () => {
    class Sending {
      @OnTask() send() {
        return 'sent';
      }
    }
    @Processor('mails')
    class Mailer {}
    Object.defineProperty(Mailer.prototype, 'send', {
      ...Object.getOwnPropertyDescriptor(Sending.prototype, 'send'),
    });
    expect((await run(Mailer, 'mail')).results).toEqual(['sent']);
  });
});
