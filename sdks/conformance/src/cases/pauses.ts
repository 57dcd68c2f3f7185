import { htmlPage, isCall, leasesOf, type Reply, type Request } from '../messages.js';
import { inTurn } from '../proxy.js';
import { type Case, check, shortLease, type Stage } from '../stage.js';

const source = 'worker-protocol.md#pausing-a-limit-key';
const limitKey = 'globex';
const reason = 'HTTP 429 für "globex"';
const hourMs = 3_600_000;

const isPause = (request: Request): boolean => isCall(request, 'pause-limit-key');

const json = (status: number, body: object): Reply => ({
  status,
  headers: { 'content-type': status === 200 ? 'application/json' : 'application/problem+json' },
  text: JSON.stringify(body),
});

const pauseOf = async ({ client, queue }: Stage) =>
  (await client.overrides.list({ queue, limitKey })).items[0]?.pause ?? undefined;

/** A partner that refuses the customer until the case lets it recover. */
const refusingPartner = (stage: Stage) => {
  const gate = stage.gate();
  return {
    order: { fail: reason, pauseMs: hourMs, failUntil: gate.file },
    async recover(): Promise<void> {
      gate.open();
      await stage.client.overrides.resume(stage.queue, limitKey);
    },
  };
};

/** Waits until a task is back in its queue. A task has one attempt, so it would die of a reported failure. */
const released = async (stage: Stage, id: string): Promise<void> => {
  const { state } = await stage.until(`the release of task ${id}`, async () => {
    const task = await stage.client.tasks.get(id);
    return task.state !== 'IN_PROGRESS' && task;
  });
  check(state === 'ENQUEUED', `Task ${id} should be released, but is ${state}.`);
  check((await pauseOf(stage)) !== undefined, `Task ${id} was released, but its key is not paused.`);
};

const checkRetryInAnHour = async (stage: Stage, id: string): Promise<void> => {
  const { scheduledAt, enqueuedAt } = await stage.until(`the failure of task ${id}`, async () => {
    const task = await stage.client.tasks.get(id);
    return task.error !== undefined && task;
  });
  check(
    Math.round((Date.parse(scheduledAt) - Date.parse(enqueuedAt)) / hourMs) === 1,
    `The retry of task ${id} should be due in an hour, but is due at ${scheduledAt}.`,
  );
};

export const pauseCases: readonly Case[] = [
  {
    name: 'pause-key',
    rule: 'Pause the key for at most an hour and then release the task, without logging a failure.',
    source,
    async run(stage) {
      const partner = refusingPartner(stage);
      const inThread = { limitKey, threadId: 'order' };
      const first = await stage.begin({ ...partner.order, pauseMs: 5 * hourMs }, inThread);
      const second = await stage.enqueue({}, inThread);
      await released(stage, first.id);
      const pause = await pauseOf(stage);
      const pausedMs = Date.parse(pause?.until ?? '') - Date.parse(pause?.since ?? '');
      check(pause?.reason === reason && pausedMs === hourMs, `The pause is ${JSON.stringify(pause)}.`);
      await stage.completed(await stage.enqueue({}, { limitKey: 'acme' }));
      check(stage.runsOf(first.id).length === 1, `Task ${first.id} ran again during the pause.`);
      check(stage.runsOf(second).length === 0, `Task ${second} has overtaken task ${first.id}.`);
      await partner.recover();
      await stage.completed(first.id);
      await stage.completed(second);
      const alarm = stage.program.log.find((line) => /\b(failed|lost|Traceback)\b|^\s+at /.test(line));
      check(alarm === undefined, `The worker has logged a failure: ${alarm}`);
    },
  },
  {
    name: 'pause-unanswered',
    rule: 'Keep the lease, and repeat a pause whose effect is unknown.',
    source,
    queue: shortLease,
    async run(stage) {
      const partner = refusingPartner(stage);
      stage.proxy.before = inTurn([json(200, { status: 'ok' }), 'hang', htmlPage(502)], isPause);
      stage.proxy.after = inTurn(['drop'], isPause);
      const { id } = await stage.begin(partner.order, { limitKey });
      await released(stage, id);
      check(stage.runsOf(id).length === 1, `Task ${id} was released before its key was paused.`);
      await partner.recover();
      await stage.completed(id);
    },
  },
  {
    name: 'pause-arriving-task',
    rule: 'Release a task of the paused key that was still on its way to you.',
    source,
    async run(stage) {
      const partner = refusingPartner(stage);
      const gate = stage.gate();
      const first = await stage.begin({ waitFor: gate.file, ...partner.order }, { limitKey });
      let isUnderWay = false;
      stage.proxy.after = async (_, reply) => {
        if (leasesOf(reply).length === 0) return undefined;
        isUnderWay = true;
        // The case itself reports what goes wrong with the first task.
        await released(stage, first.id).catch(() => undefined);
        return undefined;
      };
      const arriving = await stage.enqueue({}, { limitKey });
      await stage.until(`the dequeue of task ${arriving}`, () => isUnderWay);
      gate.open();
      await released(stage, first.id);
      await released(stage, arriving);
      check(stage.runsOf(arriving).length === 0, `Task ${arriving} started although its key is paused.`);
      stage.proxy.heal();
      await partner.recover();
      await stage.completed(arriving);
    },
  },
  {
    name: 'pause-refused',
    rule: 'If the task has no key, or Spool refuses the pause, fail the attempt with the duration as its delay.',
    source,
    queue: { maxAttempts: 2 },
    async run(stage) {
      const { order } = refusingPartner(stage);
      await checkRetryInAnHour(stage, await stage.enqueue(order));
      const refusal = {
        type: 'about:blank',
        requestId: 'r',
        code: 'not_found',
        status: 404,
        title: 'Not Found',
        detail: 'No such route.',
      };
      stage.proxy.before = (request) => (isPause(request) ? json(404, refusal) : undefined);
      await checkRetryInAnHour(stage, await stage.enqueue(order, { limitKey }));
      stage.proxy.heal();
      const { id } = await stage.begin(order, { limitKey, maxAttempts: 1 });
      await released(stage, id);
    },
  },
];
