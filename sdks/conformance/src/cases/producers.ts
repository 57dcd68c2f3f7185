import { JsonText } from '@spool/client';
import { htmlPage } from '../messages.js';
import { exactNumbers, hasExactNumbers } from '../numbers.js';
import { inTurn } from '../proxy.js';
import { type Case, check, type Stage } from '../stage.js';

const storedIds = async ({ client, queue }: Stage): Promise<string[]> =>
  (await client.tasks.list({ queue })).items.map(({ id }) => id);

export const producerCases: readonly Case[] = [
  {
    name: 'producer-lost-response',
    rule: 'Repeat an enqueue or a batch with the same Idempotency-Key, and give each new call a new key.',
    source: 'rest.md#idempotency-keys',
    mode: 'produce',
    async run(stage) {
      for (const [command, count] of Object.entries({ enqueue: 1, batch: 3 }))
        for (const fault of ['drop', htmlPage(502)] as const) {
          const earlier = await storedIds(stage);
          stage.proxy.after = inTurn([fault], () => true);
          const answer = await stage.ask(`${command} {}`);
          const added = (await storedIds(stage)).filter((id) => !earlier.includes(id)).reverse();
          check(added.length === count, `One ${command} stored ${added.length} tasks, not ${count}.`);
          check(
            answer === `enqueued ${added.join(' ')}`,
            `Spool stored ${added.join(' ')}, but the program printed "${answer}".`,
          );
        }
    },
  },
  {
    name: 'producer-numbers',
    rule: 'Enqueue longs and decimals exactly.',
    source: 'rest.md#what-is-kept-and-what-is-refused',
    mode: 'produce',
    async run(stage) {
      const [word, id = ''] = (await stage.ask(`enqueue ${JsonText.from(exactNumbers()).text}`)).split(' ');
      check(word === 'enqueued', `The enqueue failed with ${id}.`);
      const { payload } = await stage.client.tasks.get(id);
      check(hasExactNumbers(String(payload)), `The payload has other numbers: ${String(payload)}`);
    },
  },
  {
    name: 'producer-wait',
    rule: 'Keep waiting for a result after a failed call or an unfinished task, and read the result exactly.',
    source: 'rest.md#waiting-for-a-task',
    mode: 'produce',
    async run(stage) {
      const [task] = (await stage.client.tasks.dequeue(stage.queue, { workerId: 'suite' })).tasks;
      check(task !== undefined, 'The first enqueue stored no task.');
      const { id, leaseToken } = task;
      const unfinished = {
        status: 200,
        headers: { 'content-type': 'application/json' },
        text: JSON.stringify(await stage.client.tasks.get(id)),
      };
      await stage.client.tasks.completeBatch([{ id, leaseToken, result: exactNumbers() }]);
      stage.proxy.before = inTurn(['drop', unfinished, htmlPage(502)], () => true);
      const answer = await stage.ask(`wait ${id}`);
      check(hasExactNumbers(answer), `The wait ended with "${answer}".`);
    },
  },
  {
    name: 'producer-error',
    rule: 'Give the caller the code with which Spool refuses a call.',
    source: 'rest.md#errors',
    mode: 'produce',
    async run(stage) {
      const answer = await stage.ask('wait 999999999');
      check(
        answer === 'error task_not_found',
        `The code is task_not_found, but the program printed "${answer}".`,
      );
    },
  },
];
