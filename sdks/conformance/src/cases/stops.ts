import { does, tokensOf } from '../messages.js';
import type { Run } from '../referee.js';
import { type Case, check, shortLease, type Stage } from '../stage.js';

const whenToStop = 'worker-protocol.md#when-to-stop-the-work';
const changedLimit = 'worker-protocol.md#when-maxrunms-changes';
const unstoppable = 'worker-protocol.md#a-handler-that-cannot-be-stopped';

const endsWithinLease = async (stage: Stage, run: Run): Promise<void> => {
  await stage.leaseEnded(run.id);
  check(
    run.hasEnded || stage.program.ending !== null,
    `The handler of task ${run.id} was still running when its lease ended.`,
  );
};

const leaseOf = (stage: Stage, id: string) =>
  stage.until(`a dequeue of task ${id}`, async () => (await stage.client.tasks.get(id)).lease);

const takeBack = async (stage: Stage, { id }: Run): Promise<void> => {
  stage.note(`takes task ${id} back`);
  await stage.client.tasks.takeBack(id);
};

/** The limit ends before the first regular keepalive. */
const longerLimitCase = (name: string, maxRunMs: number): Case => ({
  name,
  rule: 'Ask Spool before you stop a handler for maxRunMs, and go on if the keepalive shows a later limit.',
  source: changedLimit,
  queue: { keepaliveTimeoutMs: 30_000, maxRunMs: 6_000 },
  async run(stage) {
    const gate = stage.gate();
    const run = await stage.begin({ waitFor: gate.file });
    await stage.client.queues.patch(stage.queue, { maxRunMs });
    const oldEndMs = Date.now() + 6_000;
    await stage.until('the old limit to pass', () => run.isStopped || Date.now() > oldEndMs);
    check(!run.isStopped, `The worker stopped task ${run.id} at a limit that no longer applied.`);
    gate.open();
    await stage.completed(run.id);
  },
});

export const stopCases: readonly Case[] = [
  {
    name: 'unstoppable-keepalives',
    rule: 'Go on with the keepalives of a stopped handler until it returns, and then discard its outcome.',
    source: unstoppable,
    queue: shortLease,
    async run(stage) {
      const gate = stage.gate();
      const run = await stage.begin({ ignoreStopUntil: gate.file });
      stage.proxy.after = (request) => (does(request, 'keepalive') ? 'drop' : undefined);
      await stage.stopped(run);
      stage.proxy.heal();
      await stage.outlastLease(run.id);
      gate.open();
      const { state } = await stage.ended(run.id);
      check(state === 'DEAD', `The worker completed task ${run.id} after it had stopped the handler.`);
    },
  },
  {
    name: 'unstoppable-handler',
    rule: 'Start no task beside a handler of the same thread, and do not let the new lease lapse meanwhile.',
    source: unstoppable,
    queue: shortLease,
    async run(stage) {
      const gate = stage.gate();
      const run = await stage.begin({ ignoreStopUntil: gate.file }, { threadId: 'customer' });
      const next = await stage.enqueue({}, { threadId: 'customer' });
      await takeBack(stage, run);
      await stage.stopped(run);
      const { expiresAt } = await leaseOf(stage, next);
      await stage.until('the time of a lease to pass', () => Date.now() > Date.parse(expiresAt) + 1_000);
      gate.open();
      await stage.completed(next);
    },
  },
  {
    name: 'blocked-task',
    rule: 'Go on with other threads while a task waits for a stopped handler, and soon leave that task to other processes.',
    source: unstoppable,
    slots: 2,
    queue: shortLease,
    async run(stage) {
      const run = await stage.begin({ ignoreStopUntil: stage.gate().file }, { threadId: 'customer' });
      const next = await stage.enqueue({}, { threadId: 'customer' });
      await stage.enqueue({}, { threadId: 'customer' });
      await takeBack(stage, run);
      await stage.stopped(run);
      await leaseOf(stage, next);
      await stage.completed(await stage.enqueue({ text: 'of another thread' }));
      const releases = () => stage.proxy.requests.filter((request) => does(request, 'release')).length;
      await stage.until(`the release of task ${next}`, () => releases() > 0);
      const laterMs = Date.now() + 2_000;
      await stage.until('two seconds to pass', () => Date.now() > laterMs);
      check(releases() <= 5, `The worker took and released task ${next} in a tight loop.`);
      // These dequeues do not wait, so an open dequeue of the program is always ahead of them.
      const { id, attempt } = await stage.until(
        `another process to get task ${next}`,
        async () => (await stage.client.tasks.dequeue(stage.queue, { workerId: 'healthy' })).tasks[0],
      );
      check(id === next && attempt === 1, `Task ${next} has lost its place in the thread, or an attempt.`);
    },
  },
  {
    name: 'unstoppable-slot',
    rule: 'A stopped handler keeps its slot until it returns.',
    source: unstoppable,
    slots: 2,
    queue: shortLease,
    async run(stage) {
      const gate = stage.gate();
      const run = await stage.begin({ ignoreStopUntil: gate.file });
      await takeBack(stage, run);
      await stage.stopped(run);
      const ids = await Promise.all([1, 2, 3].map(() => stage.enqueue({ sleepMs: 1_000 })));
      for (const id of ids) await stage.completed(id);
    },
  },
  {
    name: 'take-back',
    rule: 'Stop the handler of a task that was taken back or deleted, and leave the other handlers alone.',
    source: whenToStop,
    queue: shortLease,
    async run(stage) {
      const gate = stage.gate();
      const begin = () => stage.begin({ waitFor: gate.file });
      const [taken, deleted, innocent] = await Promise.all([begin(), begin(), begin()]);
      await takeBack(stage, taken);
      stage.note(`deletes task ${deleted.id}`);
      await stage.client.tasks.delete(deleted.id);
      await stage.stopped(taken);
      await stage.stopped(deleted);
      gate.open();
      await stage.completed(innocent.id);
    },
  },
  {
    name: 'hanging-keepalives',
    rule: 'Stop a handler before its lease ends, even while a keepalive hangs, and discard its outcome.',
    source: whenToStop,
    queue: shortLease,
    async run(stage) {
      const run = await stage.begin({ waitFor: stage.gate().file });
      stage.proxy.before = (request) => (does(request, 'keepalive') ? 'hang' : undefined);
      await endsWithinLease(stage, run);
      const isReported = stage.proxy.requests.some((request) =>
        tokensOf(request, 'fail').includes(run.token),
      );
      check(
        !isReported,
        `The worker reported the outcome of task ${run.id} after it had stopped the handler.`,
      );
    },
  },
  {
    name: 'max-run',
    rule: 'Stop a handler before maxLeaseMs has passed, although its keepalives succeed.',
    source: 'worker-protocol.md#the-times-of-a-lease',
    queue: { ...shortLease, maxRunMs: 7_000 },
    run: async (stage) => endsWithinLease(stage, await stage.begin({ waitFor: stage.gate().file })),
  },
  longerLimitCase('max-run-raised', 600_000),
  longerLimitCase('max-run-removed', 0),
  {
    name: 'max-run-lowered',
    rule: 'Stop a handler before a limit that only the results of its keepalives show.',
    source: changedLimit,
    queue: { ...shortLease, maxRunMs: 600_000 },
    async run(stage) {
      const run = await stage.begin({ waitFor: stage.gate().file });
      await stage.client.queues.patch(stage.queue, { maxRunMs: 7_000 });
      await endsWithinLease(stage, run);
    },
  },
  {
    name: 'revoked-key',
    rule: 'A keepalive that gets 401 does not extend the lease.',
    source: 'worker-protocol.md#when-the-whole-call-fails',
    queue: shortLease,
    async run(stage) {
      const run = await stage.begin({ waitFor: stage.gate().file });
      stage.mayExit = true;
      stage.note('revokes the key');
      await stage.client.apiKeys.delete(stage.keyId);
      await endsWithinLease(stage, run);
    },
  },
];
