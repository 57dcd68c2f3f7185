// @slow It installs ORMs and validators.
// @installs tools/testing/third-party
import { once } from 'node:events';
import { createServer as createHttpServer, get } from 'node:http';
import { createRequire } from 'node:module';
import { type AddressInfo, createServer } from 'node:net';
import { inspect } from 'node:util';
import { expect, it } from '@jest/globals';
import { BadRequestException } from '@nestjs/common';
import { errorHeadline } from '@spool/contracts';
import { z } from 'zod';
import { printableError } from '../src/index.js';
import { failureOf } from '../src/worker/errors.js';

const require = createRequire(new URL('../../../tools/testing/third-party/', import.meta.url));
const [axios, sequelize, mongoose, validator, joi, yup, { Ajv }, valibot] = [
  'axios',
  'sequelize',
  'mongoose',
  'class-validator',
  'joi',
  'yup',
  'ajv',
  'valibot',
].map((name) => require(name));

const row = { email: 'nobody', password: 'hunter2' };
const wrap = (cause: unknown) => Promise.reject(new Error('The import failed.', { cause }));

const needsName = { type: 'object', required: ['name'] };
const address = valibot.object({ email: valibot.pipe(valibot.string(), valibot.email()) });

const validateModel = () =>
  new sequelize.Sequelize({ dialect: 'mysql' })
    .define('user', {
      email: { type: sequelize.STRING, validate: { isEmail: true } },
      password: sequelize.STRING,
    })
    .build(row)
    .validate();

class User {
  email = row.email;
  password = row.password;
}
class Order {
  user = new User();
}
validator.IsEmail()(User.prototype, 'email');
validator.ValidateNested()(Order.prototype, 'user');

const Document = mongoose.model('user', new mongoose.Schema({ email: String, password: String }));
const connectToNothing = async () => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return mongoose.connect(`mongodb://127.0.0.1:${port}/shop`, { serverSelectionTimeoutMS: 2_000 });
};

it.each<[string, () => Promise<unknown>, string]>([
  ['Sequelize', validateModel, 'isEmail on email failed'],
  [
    'Sequelize, among settled promises',
    () => Promise.allSettled([validateModel()]).then(wrap),
    'isEmail on email failed',
  ],
  ['class-validator', () => validator.validateOrReject(new User()), 'email must be an email'],
  [
    'class-validator, nested and as a cause',
    () => validator.validate(new Order()).then(wrap),
    'email must be an email',
  ],
  ['zod', () => z.object({ email: z.email() }).parseAsync(row), 'Invalid email address'],
  [
    'Joi',
    () => joi.object({ email: joi.string().email() }).unknown().validateAsync(row),
    'must be a valid email',
  ],
  [
    'Ajv',
    () => new Ajv({ verbose: true }).compile({ $async: true, ...needsName })(row),
    "required property 'name'",
  ],
  ['Valibot', () => valibot.parseAsync(address, row), 'Invalid email'],
  [
    'Valibot, with its issues as the cause',
    () => wrap(valibot.safeParse(address, row).issues),
    'Invalid email',
  ],
  ['Mongoose, without its database', connectToNothing, 'ECONNREFUSED'],
  ['Mongoose, with a document as the cause', () => wrap(new Document(row)), 'The import failed'],
  [
    'Joi, in a list',
    () => wrap([joi.object({ email: joi.string().email() }).unknown().validate(row).error]),
    'must be a valid email',
  ],
  [
    'Yup, in a list',
    () =>
      yup
        .object({ email: yup.string().email() })
        .validate(row)
        .catch((error) => wrap([error])),
    'must be a valid email',
  ],
])(
  'an error of %s is stored and logged with its reason, and without the row',
  async (_, fail, reason) => {
    const thrown = await fail().then(
      () => Promise.reject(new Error('It did not fail.')),
      (error) => error,
    );
    const { error } = failureOf(thrown);
    const logged = inspect(printableError(thrown), { depth: 20 });
    expect(logged).toContain(reason);
    expect(logged).not.toContain(row.password);
    expect(JSON.stringify(error)).not.toContain(row.password);
    expect(errorHeadline({ ...error, stack: error.stack ?? null })).toContain(reason);
  },
  30_000,
);

it('names the path to a nested finding of class-validator', async () => {
  const { error } = failureOf(await validator.validate(new Order()));
  expect(error.message).toMatch(/"property":"user".*"property":"email"/);
});

it('names the path to each issue of Valibot', async () => {
  const { error } = await valibot.parseAsync(address, row).catch(failureOf);
  expect(error.stack.split('\n').at(-1)).toContain('  issues: [{"path":["email"],"message":"Invalid email');
});

it("keeps the findings of class-validator in Nest's HttpException", async () => {
  const { error } = failureOf(new BadRequestException(await validator.validate(new User())));
  expect(error.message).toBe('Bad Request Exception');
  expect(error.stack.split('\n').at(-1)).toContain(
    '  response: {"message":[{"property":"email","constraints":{"isEmail":"email must be an email"},',
  );
});

const Page = mongoose.model('page', new mongoose.Schema({ kind: String, title: String, status: Number }));

it.each([undefined, 404])('stores neither the kind nor the title of a model with the status %s', (status) => {
  const page = { kind: row.password, title: row.password, status };
  const models = [
    new sequelize.Sequelize({ dialect: 'mysql' })
      .define('page', { kind: sequelize.STRING, title: sequelize.STRING, status: sequelize.INTEGER })
      .build(page),
    new Page(page),
  ];
  for (const cause of models) {
    const { stack } = failureOf(new Error('The import failed.', { cause })).error;
    expect(stack).toContain(status === undefined ? '... causes left out: ' : 'Caused by: {"status":404,');
    expect(stack).toContain('"title":"[left out]"');
    expect(stack).not.toContain(row.password);
  }
});

it('keeps the reason of an application’s own class', () => {
  const refusal = new (class Refusal {
    errorCode = 'E42';
    errorMessage = 'The card has expired.';
    user = row;
  })();
  const { error } = failureOf(new Error('The charge failed.', { cause: refusal }));
  expect(error.stack).toContain(
    'Caused by: {"errorMessage":"The card has expired.","errorCode":"E42","user":"[left out]"}',
  );
});

it('stores the status of a response of axios, and nothing of its request', async () => {
  const server = createHttpServer((_, reply) => reply.writeHead(403).end('Unknown client.'));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/token`;
  const response = await axios
    .post(url, new URLSearchParams(row), { params: row, validateStatus: null, proxy: false })
    .finally(() => server.close());
  for (const thrown of [response, new Error('The sync failed.', { cause: response })]) {
    const stored = JSON.stringify(failureOf(thrown).error);
    expect(stored).toContain('403');
    expect(stored).not.toContain(row.password);
  }
  const error = new axios.AxiosError(
    'Refused.',
    'ERR_BAD_REQUEST',
    response.config,
    response.request,
    response,
  );
  const { message } = failureOf({ error }).error;
  expect(JSON.parse(message).error).toEqual({
    type: 'AxiosError',
    message: 'Refused.',
    code: 'ERR_BAD_REQUEST',
    status: 403,
  });
});

it('keeps the name of a failure that a result holds', () => {
  const result = new (class Err {
    error = { type: 'NotFound', user: row };
  })();
  expect(failureOf([result]).error.message).toBe('[{"error":{"type":"NotFound","user":"[left out]"}}]');
});

it('stores only the status of a response of Node', async () => {
  const server = createHttpServer((_, reply) => reply.writeHead(403, { 'set-cookie': row.password }).end());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const [response] = await once(get(`http://127.0.0.1:${port}/?key=${row.password}`), 'response');
  server.close();
  const { message } = failureOf(response.resume()).error;
  expect(Object.entries(JSON.parse(message)).filter(([, value]) => value !== '[left out]')).toEqual([
    ['statusCode', 403],
  ]);
});
