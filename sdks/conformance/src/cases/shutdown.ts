import type { Order } from '../contract.js';
import { does } from '../messages.js';
import { inTurn } from '../proxy.js';
import { type Case, check, longPatienceMs, shortLease, type Stage } from '../stage.js';

const source = 'worker-protocol.md#shutdown';
const withoutTime = { source, slots: 1, graceMs: 500 };

const terminate = (stage: Stage): void => {
  stage.mayExit = true;
  stage.program.signal('SIGTERM');
};

const exited = (stage: Stage) =>
  stage.until('the program to exit', () => stage.program.ending !== null, longPatienceMs);

const checkReleased = async (stage: Stage, id: string): Promise<void> => {
  const { state, attempt } = await stage.client.tasks.get(id);
  check(
    state === 'ENQUEUED' && attempt === 0,
    `Task ${id} should be back in the queue with all its attempts, but is ${state}.`,
  );
};

const stopsAndReleases = async (stage: Stage, order: Order = {}): Promise<void> => {
  const { id } = await stage.begin({ waitFor: stage.gate().file, ...order });
  terminate(stage);
  await exited(stage);
  await checkReleased(stage, id);
};

export const shutdownCases: readonly Case[] = [
  {
    name: 'sigterm-with-time',
    rule: 'After SIGTERM, start no task, but keep the running handlers alive and report their outcomes.',
    source,
    queue: shortLease,
    async run(stage) {
      const gate = stage.gate();
      const { id } = await stage.begin({ waitFor: gate.file });
      terminate(stage);
      await stage.outlastLease(id);
      const late = await stage.enqueue({});
      gate.open();
      await stage.completed(id);
      await exited(stage);
      check(stage.runsOf(late).length === 0, `Task ${late} started after SIGTERM.`);
      await checkReleased(stage, late);
    },
  },
  {
    name: 'sigterm-without-time',
    rule: 'At the end of the grace period, stop the handlers, and release each task after its handler has returned.',
    ...withoutTime,
    run: stopsAndReleases,
  },
  {
    name: 'sigterm-early-return',
    rule: 'Release the task of a handler that returns early because it was told to stop.',
    ...withoutTime,
    run: (stage) => stopsAndReleases(stage, { onStop: 'return' }),
  },
  {
    name: 'sigterm-partial-result',
    rule: 'Release the task of a handler that has noticed the stop, even if it returns a result.',
    ...withoutTime,
    run: (stage) => stopsAndReleases(stage, { onStop: 'finish', text: '12 of 100' }),
  },
  {
    name: 'sigterm-unstoppable',
    rule: 'If a handler still runs at the deadline, exit without releasing its task.',
    ...withoutTime,
    async run(stage) {
      const run = await stage.begin({ ignoreStopUntil: stage.gate().file });
      terminate(stage);
      await exited(stage);
      check(run.isStopped, `The handler of task ${run.id} was never told to stop.`);
      const { attempt } = await stage.client.tasks.get(run.id);
      check(attempt === 1, `Task ${run.id} went back to the queue while its handler was still running.`);
    },
  },
  {
    name: 'lost-release',
    rule: 'Repeat a release whose effect is unknown.',
    ...withoutTime,
    source: 'worker-protocol.md#when-the-whole-call-fails',
    async run(stage) {
      stage.proxy.before = inTurn(['drop'], (request) => does(request, 'release'));
      stage.proxy.after = inTurn(['drop'], (request) => does(request, 'release'));
      await stopsAndReleases(stage);
    },
  },
];
