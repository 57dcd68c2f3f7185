import { exactNumbers, hasExactNumbers } from '../numbers.js';
import { type Case, check, shortLease } from '../stage.js';

const reporting = 'worker-protocol.md#reporting-an-outcome';
const text = 'Grüße, "世界" \\ 🧵';
const hourMs = 3_600_000;

const withUnknownField = (name: string, value: unknown): unknown =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && name !== 'payload'
    ? { addedLater: { list: [1.5, null, { id: 'x' }] }, ...value }
    : value;

export const outcomeCases: readonly Case[] = [
  {
    name: 'result',
    rule: 'Send progress while a handler runs, and its log lines before its result, all with their text unchanged.',
    source: reporting,
    queue: shortLease,
    async run(stage) {
      const gate = stage.gate();
      const { id } = await stage.begin({ progress: text, waitFor: gate.file });
      await stage.until(
        `the progress of task ${id}`,
        async () => String((await stage.client.tasks.get(id)).lease?.progress) === JSON.stringify(text),
      );
      gate.open();
      const task = await stage.completed(await stage.enqueue({ log: text, text }));
      check(
        String(task.result).includes(JSON.stringify(text)),
        `Task ${task.id} has the result ${String(task.result)}.`,
      );
      const log = JSON.stringify(await stage.client.tasks.logs(task.id));
      check(log.includes(JSON.stringify(text)), `The log of task ${task.id} lacks its line.`);
    },
  },
  {
    name: 'failures',
    rule: 'Report an error with its message, and pass on "do not retry" and "retry after".',
    source: reporting,
    queue: { maxAttempts: 2 },
    async run(stage) {
      const ordinary = await stage.ended(await stage.enqueue({ fail: text }));
      check(ordinary.attempt === 2, `Task ${ordinary.id} was not retried.`);
      check(
        ordinary.error?.message.includes(text) === true,
        `The error of task ${ordinary.id} lacks its message.`,
      );
      const final = await stage.ended(await stage.enqueue({ fail: text, retryable: false }));
      check(
        final.state === 'DEAD' && final.attempt === 1,
        `Task ${final.id} should die at its first attempt.`,
      );
      const id = await stage.enqueue({ fail: text, retryAfterMs: hourMs });
      const { scheduledAt, enqueuedAt } = await stage.until(`the failure of task ${id}`, async () => {
        const task = await stage.client.tasks.get(id);
        return task.error !== undefined && task;
      });
      const hours = (Date.parse(scheduledAt) - Date.parse(enqueuedAt)) / hourMs;
      check(
        Math.round(hours) === 1,
        `The retry of task ${id} should be due in an hour, but is due at ${scheduledAt}.`,
      );
    },
  },
  {
    name: 'returned-function',
    rule: 'If a result only may be unstarted work, complete the task without it.',
    source: 'worker-protocol.md#a-result-that-may-be-unstarted-work',
    async run(stage) {
      await stage.completed(await stage.enqueue({ returnFunction: true }));
    },
  },
  {
    name: 'returned-error',
    rule: 'Fail the attempt of a handler that returns an error.',
    source: 'worker-protocol.md#a-result-that-is-a-failure',
    async run(stage) {
      const { id, state } = await stage.ended(await stage.enqueue({ returnError: true, text }));
      check(state === 'DEAD', `Task ${id} has returned an error, but is ${state}.`);
    },
  },
  {
    name: 'oversized-result',
    rule: 'If a result is too large, complete the task without it.',
    source: 'worker-protocol.md#when-an-outcome-is-refused',
    queue: { maxAttempts: 2 },
    async run(stage) {
      const { id, attempt } = await stage.ended(await stage.enqueue({ text: 'x'.repeat(70_000) }));
      check(attempt === 1, `Task ${id} ran again.`);
    },
  },
  {
    name: 'result-error',
    rule: 'If a result cannot be stored, send the reason as resultError.',
    source: 'worker-protocol.md#when-an-outcome-is-refused',
    async run(stage) {
      const { id, resultError } = await stage.completed(await stage.enqueue({ text: 'x'.repeat(70_000) }));
      check(resultError !== undefined, `Task ${id} does not say why its result is missing.`);
    },
  },
  {
    name: 'refused-follow-up',
    rule: 'If Spool refuses a follow-up, fail the task for good with the type FOLLOW_UP_REFUSED.',
    source: 'worker-protocol.md#follow-ups',
    queue: { maxAttempts: 2 },
    async run(stage) {
      const { id, state, attempt, error } = await stage.ended(
        await stage.enqueue({ followUpQueue: 'missing' }),
      );
      check(state === 'DEAD', `Task ${id} was completed without its follow-up.`);
      check(
        attempt === 1 && error?.type === 'FOLLOW_UP_REFUSED',
        `Task ${id} died of ${error?.type} at attempt ${attempt}.`,
      );
    },
  },
  {
    name: 'exact-numbers',
    rule: 'Keep longs and decimals exact, from a payload to a result and a follow-up.',
    source: 'worker-protocol.md#numbers-and-traces',
    async run(stage) {
      await stage.client.queues.put('receipts');
      const task = await stage.completed(
        await stage.enqueue({ followUpQueue: 'receipts', ...exactNumbers() }),
      );
      check(hasExactNumbers(String(task.result)), `The result has other numbers: ${String(task.result)}`);
      const [followUp] = task.followUpIds ?? [];
      check(followUp !== undefined, `Task ${task.id} was completed without its follow-up.`);
      const { payload } = await stage.client.tasks.get(followUp);
      check(hasExactNumbers(String(payload)), `The follow-up has other numbers: ${String(payload)}`);
    },
  },
  {
    name: 'unknown-fields',
    rule: 'Ignore fields of a response that you do not know.',
    source: 'worker-protocol.md#responses',
    async run(stage) {
      stage.proxy.after = (_, reply) =>
        reply.text === ''
          ? undefined
          : { ...reply, text: JSON.stringify(JSON.parse(reply.text, withUnknownField)) };
      const ids = await Promise.all(
        [1, 2].map(() => stage.enqueue({ progress: 'half' }, { threadId: 'customer' })),
      );
      for (const id of ids) await stage.completed(id);
    },
  },
  {
    name: 'slots-and-types',
    rule: 'Use every slot and no more, and ask only for the types that you can handle.',
    source: 'worker-protocol.md#several-slots',
    slots: 3,
    async run(stage) {
      const gate = stage.gate();
      const foreign = await stage.enqueue({}, { type: 'other' });
      const ids = await Promise.all(Array.from({ length: 9 }, () => stage.enqueue({ waitFor: gate.file })));
      await stage.until('three handlers at once', () => ids.flatMap((id) => stage.runsOf(id)).length >= 3);
      gate.open();
      for (const id of ids) await stage.completed(id);
      check(
        (await stage.client.tasks.get(foreign)).attempt === 0,
        `The worker took task ${foreign}, for whose type it has no handler.`,
      );
    },
  },
];
