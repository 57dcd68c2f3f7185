// Enqueues payloads, and returns what each handler gets. The argument is the URL of the client's module.
import { inspect } from 'node:util';
import { z } from 'zod';

const { defineJobs, SpoolClient, Worker } = await import(process.argv[2]);

const order = z.object({ id: z.int(), note: z.string().default('none') });

/** A payload, and the schema of its job if it has one. */
const rows = {
  null: [null],
  data: [{ id: 7, tags: ['a'], paid: false, note: null }],
  text: ['Zoë "😀"\n'],
  'text-like-json': ['{"id":7}'],
  numbers: [[19.9, -1, 1e21, Number.MAX_SAFE_INTEGER]],
  'undefined-field': [{ id: 7, note: undefined }],
  date: [{ at: new Date(0) }],
  'to-json': [{ toJSON: () => '19.90 EUR' }],
  default: [{ id: 7 }, order],
  'unknown-field': [{ id: 7, added: true }, order],
  'missing-field': [{}, order],
  'wrong-type': [{ id: '7' }, order],
  'coerced-date': [new Date(0), z.coerce.date()],
  transform: [2000, z.int().transform((cents) => cents / 100)],
  'async-check': [-50, z.int().refine(async (amount) => amount > 0)],
  'throwing-schema': ['{', z.string().transform((text) => JSON.parse(text))],
};

const print = (line) => void process.stdout.write(`${line}\n`);
const show = ({ payload }) => inspect(payload, { depth: null, breakLength: Infinity });

const client = new SpoolClient({ url: process.env.SPOOL_URL, apiKey: process.env.SPOOL_API_KEY });
const queue = process.env.QUEUE;
const handlers = {};
for (const [name, [payload, schema]] of Object.entries(rows)) {
  const type = `row:${name}`;
  const plain = { [type]: show };
  Object.assign(handlers, schema ? defineJobs({ [type]: { payload: schema } }).handlers(plain) : plain);
  await client.tasks.enqueue(queue, { type, payload });
}

const warn = ({ type }, message) => print(`WARNING ${type} ${message}`);
const logger = { debug: () => undefined, info: () => undefined, warn, error: warn };
const worker = new Worker({ client, queue, handlers, logger });
process.once('SIGTERM', () => void worker.stop().then(() => process.stdout.write('', () => process.exit())));
print(`TYPES ${Object.keys(handlers).join(' ')}`);
await worker.start();
