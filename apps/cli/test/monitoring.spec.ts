import { expect, it } from '@jest/globals';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { loopbackAllowed, startReceiver } from '@spool/test-bed/support/push-receiver.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { hourMs, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { makeTroubles } from '@spool/test-bed/support/troubles.js';
import { commandLineOf } from './support/command-line.js';

const spool = setUpSpool({ environment: loopbackAllowed });
const cli = commandLineOf(spool);

it('The command line folds an outage, and counts attempts by worker and expired tasks', async () => {
  await makeTroubles(spool);
  const print = async (...words: string[]) => (await cli.run(words)).stdout;
  const folded = await print('problems', '--fold');
  expect(folded).toMatch(/critical +failing-attempts .*\(\+20 related\)/);
  expect(folded).not.toContain('blocked-thread');
  expect((await print('problems')).match(/blocked-thread/g)).toHaveLength(20);
  expect((await cli.json('problems', '--queue', 'orders')).items).toHaveLength(21);
  const workers = await print('workers');
  expect(workers).toMatch(/^WORKER +LEASES +LAST CALL +QUEUES +COMPLETED +FAILED$/m);
  expect(workers).toMatch(/pod-2 +0 .* 0 +12$/m);
  expect(await print('queues', 'show', 'codes')).toMatch(/expired in 24 h:? +60/);
});

it('The command line names the keys of an error, and a type that has lost its worker', async () => {
  const calls = new TaskCalls(spool.call);
  const queue = await calls.makeQueue();
  const print = async (...words: string[]) => (await cli.run(words)).stdout;
  await calls.enqueueBatch(
    queue,
    ['acme', 'acme', 'globex'].map((limitKey) => ({ limitKey })),
  );
  const error = { type: 'HTTP_503', message: 'Service Unavailable' };
  await calls.fail(await calls.dequeue(queue, { workerId: 'old', max: 3 }), { error, retryable: false });
  expect(await print('dead', 'groups', '--queue', queue)).toContain('2 keys, most often acme');
  expect(await print('queues', 'show', queue)).toContain('2 keys, most often acme');

  await calls.dequeue(queue, { workerId: 'new', types: ['sync-account'] });
  await spool.call('GET', '/v1/workers');
  await byHand(spool, 'UPDATE workers SET last_call_at = NOW(3) - INTERVAL 40 SECOND WHERE worker_id = ?', [
    'old',
  ]);
  const [task] = await calls.enqueueBatch(
    queue,
    ['acme', 'globex'].map((limitKey) => ({ type: 'sync', limitKey })),
  );
  expect(await print('tasks', 'explain', task?.id ?? '')).toContain('when a worker asks for its type');
});

it('The command line manages channels and silences', async () => {
  const { url, close } = await startReceiver();
  expect((await cli.run(['alerts', 'set', 'pager'])).code).toBe(2);
  await cli.json('alerts', 'set', 'pager', '--type', 'webhook', '--address', url, '--queue', 'shop-*');
  expect(await cli.json('alerts', 'set', 'pager', '--min-severity', 'critical')).toMatchObject({
    minSeverity: 'critical',
    queues: ['shop-*'],
  });
  expect((await cli.run(['alerts'])).stdout).toMatch(/pager +webhook +critical +shop-\*/);
  expect((await cli.run(['alerts', 'secret', 'pager'])).stdout).toMatch(/^whsec_\S+\n$/);
  expect((await cli.run(['alerts', 'rotate', 'pager'])).code).toBe(2);
  expect(await cli.run(['alerts', 'rotate', 'pager', '--yes'])).toEqual({
    ...(await cli.run(['alerts', 'secret', 'pager'])),
    stderr: expect.stringContaining('also signs with the previous secret until'),
  });
  expect((await cli.run(['alerts', 'test', 'pager'])).code).toBe(0);
  close();
  expect(await cli.run(['alerts', 'test', 'pager'])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('pager fails: connect ECONNREFUSED'),
  });
  const { id } = await cli.json<{ id: string }>('alerts', 'silence', '--for', '2h', '--reason', 'repairs');
  expect((await cli.run(['alerts', 'silences'])).stdout).toContain('repairs');
  await cli.json('alerts', 'unsilence', id);
  await cli.json('alerts', 'delete', 'pager', '--yes');
  expect(await cli.json('alerts', 'silences')).toEqual({ items: [] });
  expect((await cli.run(['alerts', 'test', 'pager'])).stderr).toContain('no alert channel "pager"');
});

it('The command line shows recent errors, with a page as its title', async () => {
  const tasks = new TaskCalls(spool.call);
  const queue = await tasks.makeQueue({ backoff: { type: 'fixed', initialMs: hourMs } });
  await tasks.enqueue(queue);
  const task = await tasks.takeOne(queue);
  const message = `<!DOCTYPE html>\n<html><head><style>${'p {} '.repeat(300)}</style><title>Maintenance</title></head></html>`;
  await tasks.fail([task], { error: { type: 'Refused', message } });
  const { stdout } = await cli.run(['queues', 'show', queue]);
  expect(stdout).toContain(`Refused Maintenance (1 attempt, last of task ${task.id} at `);
});
