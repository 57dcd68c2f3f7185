import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { ApiReader } from '../src/traffic/clients.js';
import { Recorder } from '../src/history.js';

let server: Server;
let statuses: number[];
let requests: string[];

beforeEach(async () => {
  requests = [];
  server = createServer((request, response) => {
    requests.push(`${request.method} ${request.url}`);
    response.writeHead(statuses.shift() ?? 200, { 'content-type': 'application/json' }).end('{}');
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
});

afterEach(() => {
  server.close();
});

const createReader = (): ApiReader => {
  const address = server.address();
  const port = typeof address === 'object' ? address?.port : undefined;
  return new ApiReader({
    recorder: new Recorder(),
    runningIndexes: [0],
    urlOf: () => `http://127.0.0.1:${port}`,
    credentials: {},
  });
};

describe('The API reader', () => {
  it('retries a 503 response', async () => {
    statuses = [503, 503, 200];
    await createReader().putQueue('plain', {});
    expect(requests).toEqual(Array.from({ length: 3 }, () => 'PUT /v1/queues/plain'));
  });

  it('throws for any other error', async () => {
    statuses = [500];
    await expect(createReader().putQueue('plain', {})).rejects.toThrow('PUT /v1/queues/plain: 500');
    expect(requests).toHaveLength(1);
  });
});
