import { does, isCall, leasesOf } from '../messages.js';
import { inTurn } from '../proxy.js';
import { type Case, check, shortLease } from '../stage.js';
import { runLongHandler } from './leases.js';

const source = 'worker-protocol.md#when-the-whole-call-fails';

export const lostResponseCases: readonly Case[] = [
  {
    name: 'lost-keepalive',
    rule: 'Repeat a keepalive whose response is lost, and let the handler go on.',
    source,
    queue: shortLease,
    async run(stage) {
      stage.proxy.after = inTurn(['drop'], (request) => does(request, 'keepalive'));
      await runLongHandler(stage);
    },
  },
  {
    name: 'lost-dequeue',
    rule: 'Cancel a dequeue whose response is lost, so that its tasks lose no attempt.',
    source,
    async run(stage) {
      stage.proxy.after = inTurn(['drop'], (_, reply) => leasesOf(reply).length > 0);
      await stage.completed(await stage.enqueue({}));
    },
  },
  {
    name: 'lost-cancel',
    rule: 'Repeat a cancel whose effect is unknown.',
    source,
    async run(stage) {
      stage.proxy.before = inTurn(['drop'], (request) => isCall(request, 'cancel-dequeues'));
      stage.proxy.after = inTurn(
        ['drop', 'drop'],
        (request, reply) => leasesOf(reply).length > 0 || isCall(request, 'cancel-dequeues'),
      );
      await stage.completed(await stage.enqueue({}));
    },
  },
  {
    name: 'lost-exchange',
    rule: 'After a lost response to a report, cancel its dequeue, and do not run the task again.',
    source: 'worker-protocol.md#repeating-a-report',
    slots: 1,
    async run(stage) {
      const gate = stage.gate();
      const thread = { threadId: 'customer' };
      const { id } = await stage.begin({ waitFor: gate.file }, thread);
      const failing = await stage.enqueue({ fail: 'Out of stock.' }, thread);
      const last = await stage.enqueue({}, thread);
      const loseCompletion = inTurn(['drop'], does);
      const loseFailure = inTurn(['drop'], does);
      stage.proxy.after = (request) => loseCompletion(request, 'complete') ?? loseFailure(request, 'fail');
      gate.open();
      await stage.completed(id);
      const { history } = await stage.ended(failing);
      check(
        history[0]?.outcome === 'failed',
        `Task ${failing} lost its attempt in a response that never arrived.`,
      );
      await stage.completed(last);
    },
  },
  {
    name: 'hanging-log',
    rule: 'Do not let a hanging log call hold up the report.',
    source: 'worker-protocol.md#reporting-an-outcome',
    async run(stage) {
      stage.proxy.before = (request) => (isCall(request, 'logs') ? 'hang' : undefined);
      await stage.completed(await stage.enqueue({ log: 'Packed.' }));
    },
  },
];
