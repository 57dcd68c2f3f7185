// @slow A slot pauses for a second after each failure.
import { afterAll, describe, expect, it, jest } from '@jest/globals';
import { makeSignal } from '@spool/test-bed/support/eventually.js';
import { loopbackAllowed } from '@spool/test-bed/support/push-receiver.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { ExchangeService } from '../../../src/features/leases/exchange.service.js';
import { unavailable } from '../../../src/shared/spool-error.js';
import { setUpPushes } from '../../support/push-calls.js';

const spool = setUpSpool({ environment: { ...loopbackAllowed, SPOOL_LOG_LEVEL: 'silent' } });
const here = new TaskCalls(spool.call);
const { cleanUps, makePush, untilState } = setUpPushes(spool);
const oneAttempt = { maxAttempts: 1, push: { concurrency: 1 } };

afterAll(() => void jest.restoreAllMocks());

/** Puts a fault between the slots and the database, until the end of the test. */
const disturbExchanges = (fault) => {
  const service = spool.application.app.get(ExchangeService);
  const exchange = service.exchange.bind(service);
  const spy = jest
    .spyOn(service, 'exchange')
    .mockImplementation((...call) => fault(call[1], () => exchange(...call)));
  cleanUps.push(() => spy.mockRestore());
};

describe('A push slot', () => {
  it('gives back a task that it has leased without learning of it', async () => {
    let isLost = false;
    disturbExchanges(async (_, send) => {
      const response = await send();
      if (isLost || response.tasks.length === 0) return response;
      isLost = true;
      throw unavailable('The connection was lost during the commit.');
    });
    const { queue } = await makePush(undefined, oneAttempt);
    const { id } = await here.enqueue(queue);

    expect(await untilState(id, 'COMPLETED')).toMatchObject({ attempt: 1 });
    expect(isLost).toBe(true);
  });

  it('keeps a result through an outage of five minutes', async () => {
    const now = performance.now.bind(performance);
    const outage = makeSignal();
    let isOver = false;
    disturbExchanges(async ({ complete }, send) => {
      if (isOver || complete.length === 0) return await send();
      isOver = true;
      jest.spyOn(performance, 'now').mockImplementation(() => now() + 300_000);
      outage.send();
      throw unavailable('The database cannot be reached.');
    });
    const { queue, deliveries } = await makePush(undefined, oneAttempt);
    const { id } = await here.enqueue(queue);
    await outage.received;

    await untilState(id, 'COMPLETED');
    expect(deliveries).toHaveLength(1);
  });
});
