// Each first attempt throws, and the second returns what was stored and logged. The argument is the client's module.
const { PauseLimitKeyError, SpoolClient, Worker } = await import(process.argv[2]);

const failed = (fields, options) => Object.assign(new Error('Failed.', options), fields);
const headers = { authorization: 'Bearer secret' };

class DriverError extends Error {
  #code = 'REFUSED';

  get reason() {
    return this.#code;
  }

  toJSON() {
    return { reason: this.#code };
  }
}

class Server {
  name = 'db-1';
  error = new DriverError('Refused.');
}

class Order {
  id = 7;
  session = Array.from({ length: 20_000 }, (_, id) => id);

  toJSON() {
    return { id: this.id };
  }
}

class Finding {
  property = 'billing';
  children = [{ property: 'zip', message: 'No number.' }];
}

const rows = {
  text: 'Failed.',
  data: { code: 7, auth: 'expired' },
  'data-of-call': { url: '/orders', method: 'GET', headers },
  'reason-in-header': { response: { header: { resultMessage: 'expired' } } },
  'nested-finding': [new Finding()],
  fields: failed({ order: { id: 7 } }),
  'error-of-call': failed({ status: 503, config: { headers } }),
  'dom-exception': new DOMException('Too late.', 'TimeoutError'),
  'private-fields': new DriverError('Refused.'),
  'error-in-class': failed({ server: new Server() }),
  'large-entity': failed({ order: new Order() }),
  'many-errors': Object.assign(new AggregateError(Array.from({ length: 6_000 }, () => failed())), {
    batch: { id: 7 },
  }),
  'url-with-password': new Error('No answer from mysql://app:secret@db/shop.'),
  'url-with-mail': new Error('No answer from https://shop:8443?to=ann@example.com.'),
  'wrapped-pause-without-key': failed({}, { cause: PauseLimitKeyError && new PauseLimitKeyError(1_000) }),
};

const client = new SpoolClient({ url: process.env.SPOOL_URL, apiKey: process.env.SPOOL_API_KEY });
const queue = process.env.QUEUE;
const logged = new Map();
const handlers = {};
for (const [name, thrown] of Object.entries(rows)) {
  const type = `row:${name}`;
  handlers[type] = async ({ id, attempt }) => {
    if (attempt === 1) throw thrown;
    const { error } = await client.tasks.get(id);
    return `${error.type}: ${error.message} | ${logged.get(type)}`.replaceAll('"', '');
  };
  await client.tasks.enqueue(queue, { type, payload: null });
}

// A stack has paths, and the outcome already begins with the type and the message.
const withoutTexts = (name, value) => (['stack', 'type', 'message'].includes(name) ? undefined : value);
const note = ({ type, err }) => {
  if (err) logged.set(type, JSON.stringify(err, withoutTexts));
};
const logger = { debug: note, info: note, warn: note, error: note };
const worker = new Worker({ client, queue, handlers, logger });
process.once('SIGTERM', () => void worker.stop().then(() => process.exit()));
process.stdout.write(`TYPES ${Object.keys(handlers).join(' ')}\n`);
await worker.start();
