import { setTimeout as sleep } from 'node:timers/promises';
import { orderType } from '../contract.js';
import { does, leasesOf } from '../messages.js';
import { exactNumbers, hasExactNumbers } from '../numbers.js';
import { type Case, check, longPatienceMs, shortLease, type Stage } from '../stage.js';

/** Orders come in waves with one kill each, so that a fast worker cannot finish before the kills. */
const victims = ['worker', 'spool', 'worker', 'spool', 'worker'] as const;
const waveSize = 200;
const threads = 50;
/** Longer than a default lease, by which a worker may measure its patience. */
const longOutageMs = 33_000;
const maxOutageLines = 10;
/** A worker that logs a line for each failed request then has too many. */
const loggedFailures = maxOutageLines + 2;

const enqueueWave = async (stage: Stage, from: number): Promise<string[]> => {
  const wave = Array.from({ length: waveSize }, (_, index) => ({
    type: orderType,
    threadId: `customer-${stage.draw(1, threads)}`,
    payload: { sleepMs: stage.draw(0, 40), followUpQueue: 'receipts', ...exactNumbers(from + index) },
  }));
  return (await stage.client.tasks.enqueueBatch(stage.queue, wave)).tasks.map(({ id }) => id);
};

export const outageCases: readonly Case[] = [
  {
    name: 'random-kills',
    rule: 'While Spool and workers are killed, 1,000 orders complete with exact numbers, and no process overlaps a thread.',
    source: 'worker-protocol.md',
    hasOwnSpool: true,
    slots: 8,
    queue: { keepaliveTimeoutMs: 3_000, maxAttempts: 100 },
    async run(stage) {
      await stage.client.queues.put('receipts');
      const workers = [stage.program, stage.startProgram()];
      const ids: string[] = [];
      const heldIds: string[] = [];
      for (const victim of victims) {
        const killAt = ids.length + stage.draw(10, waveSize / 2);
        // This handler ends just after the kill, so that each kill meets a running task at any speed.
        const gate = stage.gate();
        const held = await stage.enqueue({ waitFor: gate.file });
        heldIds.push(held);
        ids.push(...(await enqueueWave(stage, ids.length)));
        const isDue = () => stage.referee.runs.size >= killAt && stage.runsOf(held).length > 0;
        await stage.until(`${killAt} starts, with that of task ${held}`, isDue, longPatienceMs);
        stage.note(`kills: ${victim}`);
        await (victim === 'spool' ? stage.spool.replica : workers.shift())?.kill();
        gate.open();
        if (victim === 'spool') await stage.spool.crash();
        else workers.push(stage.startProgram());
      }
      for (const id of heldIds) await stage.completed(id, longPatienceMs);
      for (const [index, id] of ids.entries()) {
        const { result, followUpIds } = await stage.completed(id, longPatienceMs);
        check(
          hasExactNumbers(String(result), index),
          `The result of task ${id} has other numbers: ${String(result)}`,
        );
        check(followUpIds?.length === 1, `Task ${id} should have one follow-up.`);
      }
    },
  },
  {
    name: 'poison-task',
    rule: 'Send the same workerId in every dequeue, so that only the task that ends the process dies.',
    source: 'worker-protocol.md#the-id-of-a-worker',
    slots: 8,
    queue: { keepaliveTimeoutMs: 4_000, maxAttempts: 3 },
    async run(stage) {
      stage.mayExit = true;
      const batch = Array.from({ length: 8 }, (_, index) => ({
        type: orderType,
        threadId: `customer-${index}`,
        payload: index === 3 ? { sleepMs: 300, crash: true } : { sleepMs: 600 },
      }));
      const ids = (await stage.client.tasks.enqueueBatch(stage.queue, batch)).tasks.map(({ id }) => id);
      const supervise = async (id: string) => {
        if (stage.program.ending !== null) stage.startProgram();
        const { state } = await stage.client.tasks.get(id);
        return (state === 'COMPLETED' || state === 'DEAD') && state;
      };
      const dead: string[] = [];
      for (const id of ids)
        if ((await stage.until(`the end of task ${id}`, () => supervise(id), longPatienceMs)) === 'DEAD')
          dead.push(id);
      check(dead.join() === ids[3], `Only task ${ids[3]} should die, but these did: ${dead.join(', ')}.`);
    },
  },
  {
    name: 'frozen-spool',
    rule: 'Stop a handler while Spool is frozen, and do not start its retry before it has returned.',
    source: 'worker-protocol.md#a-handler-that-cannot-be-stopped',
    hasOwnSpool: true,
    queue: { keepaliveTimeoutMs: 4_000, maxAttempts: 10 },
    async run(stage) {
      const gate = stage.gate();
      const run = await stage.begin({ ignoreStopUntil: gate.file });
      // A keepalive that waited in Spool's socket could save the lease after the thaw.
      stage.proxy.before = (request) => (does(request, 'keepalive') ? 'hang' : undefined);
      stage.note('freezes Spool');
      stage.spool.replica.signal('SIGSTOP');
      await stage.stopped(run);
      stage.note('thaws Spool');
      stage.spool.replica.signal('SIGCONT');
      await stage.lapsed(run.id);
      stage.proxy.heal();
      // Spool hands out this task after the retry.
      await stage.completed(await stage.enqueue({}), longPatienceMs);
      gate.open();
      await stage.completed(run.id);
    },
  },
  {
    name: 'restarted-spool',
    rule: 'Repeat a report until Spool is back, and then go on working.',
    source: 'worker-protocol.md#repeating-a-report',
    hasOwnSpool: true,
    queue: { keepaliveTimeoutMs: longPatienceMs },
    async run(stage) {
      const gate = stage.gate();
      const { id } = await stage.begin({ waitFor: gate.file });
      stage.note('kills Spool');
      await stage.spool.replica.kill();
      gate.open();
      await stage.spool.crash();
      await stage.completed(id);
      await stage.completed(await stage.enqueue({}));
    },
  },
  {
    name: 'long-outage',
    rule: 'Repeat a report and a cancel after the end of their leases, because Spool still takes them after an outage.',
    source: 'worker-protocol.md#repeating-a-report',
    hasOwnSpool: true,
    queue: { keepaliveTimeoutMs: 10_000 },
    async run(stage) {
      const gate = stage.gate();
      const finished = await stage.begin({ waitFor: gate.file });
      let isDown = false;
      stage.proxy.before = () => (isDown ? 'drop' : undefined);
      stage.proxy.after = (_, reply) => {
        isDown ||= leasesOf(reply).length > 0;
        return isDown ? 'drop' : undefined;
      };
      const unseen = await stage.enqueue({});
      await stage.until(`a dequeue of task ${unseen}`, () => isDown);
      gate.open();
      stage.note('kills Spool');
      await stage.spool.replica.kill();
      await sleep(longOutageMs);
      await stage.spool.crash({ leaseGraceMs: 15_000 });
      stage.proxy.heal();
      await stage.completed(finished.id);
      await stage.completed(unseen);
    },
  },
  {
    name: 'outage-log',
    rule: 'Log the start and the end of an outage with the name of the queue, and not every failed request.',
    source: 'worker-protocol.md#the-log-in-an-outage',
    async run(stage) {
      const { log } = stage.program;
      const namesQueue = (line: string) => line.includes(stage.queue);
      const start = log.length;
      let failures = 0;
      stage.proxy.before = () => {
        failures += 1;
        return 'drop';
      };
      // The task ends a dequeue that was already waiting.
      const id = await stage.enqueue({}, { maxAttempts: 10 });
      await stage.until(`${loggedFailures} requests`, () => failures >= loggedFailures, longPatienceMs);
      const end = log.length;
      stage.proxy.heal();
      check(end - start <= maxOutageLines, `The worker logged ${end - start} lines in one outage.`);
      check(log.slice(start).some(namesQueue), 'No line about the outage names the queue.');
      await stage.completed(id, longPatienceMs);
      await stage.until('a line about the end of the outage', () => log.slice(end).some(namesQueue));
    },
  },
  {
    name: 'frozen-worker',
    rule: 'A worker that wakes up after the end of a lease stops the handler before it starts the retry.',
    source: 'worker-protocol.md#when-to-stop-the-work',
    queue: { ...shortLease, maxAttempts: 10 },
    async run(stage) {
      const gate = stage.gate();
      const run = await stage.begin({ waitFor: gate.file });
      stage.program.signal('SIGSTOP');
      await stage.lapsed(run.id);
      stage.program.signal('SIGCONT');
      await stage.stopped(run);
      gate.open();
      await stage.completed(run.id);
    },
  },
];
