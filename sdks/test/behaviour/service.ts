// @builds @spool/api
import path from 'node:path';
import { afterAll } from '@jest/globals';
import { generateApiKey, writeApiKey } from '@spool/api/shared/credentials.js';
import type { Call } from '@spool/test-bed/caller.js';
import { startReplica, type Replica } from '@spool/test-bed/replica.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { createTestDatabase, freshName } from '@spool/test-bed/support/spool.js';
import { withConflictRetries } from '@spool/test-bed/support/task-calls.js';
import { checkoutOf, type Build } from '../support/builds.js';

export type Service = Replica & { readonly apiKey: string; readonly databaseUrl: string };

/**
 * Returns the function that starts a build's service, on a database of its own or `beside` another service. It ends
 * after all tests.
 */
export const setUpServices = () => {
  const ends: (() => Promise<void>)[] = [];
  afterAll(async () => {
    for (const end of ends) await end();
  });
  const folder = setUpFolder();
  const createDatabase = async (): Promise<string> => {
    const database = await createTestDatabase();
    ends.unshift(() => database.drop());
    return database.url;
  };
  return async (build: Build, beside?: Service): Promise<Service> => {
    const program = path.join(await checkoutOf(build), 'apps/api/dist/main.js');
    const databaseUrl = beside?.databaseUrl ?? (await createDatabase());
    const apiKey = beside?.apiKey ?? writeApiKey(generateApiKey());
    const replica = await startReplica({
      program,
      apiKey,
      databaseUrl,
      dataDirectory: path.join(folder(), build.name),
      environment: { SPOOL_API_KEY: apiKey },
    });
    ends.unshift(() => replica.kill());
    return { ...replica, apiKey, databaseUrl, call: withConflictRetries(replica.call) };
  };
};

/** Makes a call that must succeed, because a case that fails alike on all builds would compare nothing. */
export const send = async <Body = Record<string, unknown>>(
  { call }: Service,
  ...request: Parameters<Call>
): Promise<Body> => {
  const { status, body } = await call<Body>(...request);
  if (status >= 300) throw new Error(`${request[0]} ${request[1]} got ${status}: ${JSON.stringify(body)}`);
  return body;
};

export interface Taken {
  readonly id: string;
  readonly leaseToken: string;
  readonly payload: string;
}

/** Creates a queue with tasks. `TaskCalls` would hold the responses of a release to today's contracts. */
export const makeQueue = async (service: Service, settings: object, tasks: readonly object[]) => {
  const name = freshName('queue');
  const address = `/v1/queues/${name}`;
  await send(service, 'PUT', address, { keepaliveTimeoutMs: 600_000, ...settings });
  await send(service, 'POST', `${address}/tasks/batch`, { tasks });
  const take = async (request: object = {}) =>
    (
      await send<{ tasks: Taken[] }>(service, 'POST', `${address}/dequeue`, {
        workerId: 'worker',
        ...request,
      })
    ).tasks;
  return { name, address, take };
};
