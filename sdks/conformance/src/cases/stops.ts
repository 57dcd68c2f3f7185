import { does, tokensOf } from '../messages.js';
import type { Run } from '../referee.js';
import { type Case, check, shortLease, type Stage } from '../stage.js';

const whenToStop = 'worker-protocol.md#when-to-stop-the-work';
const unstoppable = 'worker-protocol.md#a-handler-that-cannot-be-stopped';

const endsWithinLease = async (stage: Stage, run: Run): Promise<void> => {
  await stage.leaseEnded(run.id);
  check(
    run.hasEnded || stage.program.ending !== null,
    `The handler of task ${run.id} was still running when its lease ended.`,
  );
};

const takeBack = async (stage: Stage, { id }: Run): Promise<void> => {
  stage.note(`takes task ${id} back`);
  await stage.client.tasks.takeBack(id);
};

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
    rule: 'Start no task beside a handler of the same thread, and keep the new lease alive meanwhile.',
    source: unstoppable,
    queue: shortLease,
    async run(stage) {
      const gate = stage.gate();
      const run = await stage.begin({ ignoreStopUntil: gate.file }, { threadId: 'customer' });
      const next = await stage.enqueue({}, { threadId: 'customer' });
      await takeBack(stage, run);
      await stage.stopped(run);
      await stage.until(
        `a dequeue of task ${next}`,
        async () => (await stage.client.tasks.get(next)).attempt > 0,
      );
      await stage.outlastLease(next);
      gate.open();
      await stage.completed(next);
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
