// @nightly It checks only the benchmark's own records.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it } from '@jest/globals';
import * as library from '@spool/client';
import { makeSignal } from '@spool/test-bed/support/eventually.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { Ledger } from '../src/ledger.js';
import { queue, SpoolSide } from '../src/sides/spool-side.js';
import { TaskGenerator } from '../src/task.js';
import { Drain } from '../src/workloads/workload.js';

const spool = setUpSpool();
const load = { batchSize: 10, inFlight: 2 };

it('A task that a second worker gets before the first hears of its release is no overlap', async () => {
  const client = new library.SpoolClient({ url: spool.url, apiKey: spool.apiKey });
  const { tasks } = new library.SpoolClient({ url: spool.url, apiKey: spool.apiKey });
  const side = new SpoolSide({}, spool, client, library);
  await side.prepare([queue], 1);
  await side.enqueue(new TaskGenerator().spread(10, 10), load);
  const ledger = new Ledger({ isOrdered: true });
  const drain = new Drain({ side, ledger, load, target: 10 });

  // Spool answers every call. The test only delays requests and responses, as a network can.
  const [bothAsked, released, takenAgain] = [makeSignal(), makeSignal(), makeSignal()];
  const counts = [];
  let dequeues = 0;
  client.tasks.dequeue = async (name, body, { headers }) => {
    dequeues += 1;
    const isFirst = dequeues === 1;
    if (!isFirst) bothAsked.send();
    await (isFirst ? bothAsked : released).received;
    const response = await tasks.dequeue(name, body, { headers });
    counts.push(response.tasks.length);
    drain.stop();
    await nextTurn();
    if (!isFirst) setImmediate(takenAgain.send);
    return response;
  };
  client.tasks.releaseBatch = async (...given) => {
    const response = await tasks.releaseBatch(...given);
    released.send();
    await takenAgain.received;
    return response;
  };
  client.tasks.cancelDequeues = (...given) => takenAgain.received.then(() => tasks.cancelDequeues(...given));

  expect(await drain.run()).toMatchObject({ ended: 0 });
  expect(counts).toEqual([10, 10]);
  expect(ledger.violations(0)).toEqual([]);
});
