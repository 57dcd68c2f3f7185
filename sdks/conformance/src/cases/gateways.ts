import { setTimeout as sleep } from 'node:timers/promises';
import { does, htmlPage, isCall, leasesOf, type Reply } from '../messages.js';
import { inTurn } from '../proxy.js';
import { type Case, check, shortLease, type Stage } from '../stage.js';
import { runLongHandler } from './leases.js';

const failedCall = 'worker-protocol.md#when-the-whole-call-fails';
const refusal = 'worker-protocol.md#when-an-outcome-is-refused';
/** Plain letters, which no JSON library escapes. */
const forbidden = 'DROP TABLE';
const json = (text: string): Reply => ({
  status: 200,
  headers: { 'content-type': 'application/json' },
  text,
});

const addFirewall = ({ proxy }: Stage): void => {
  proxy.before = ({ text }) => (text.includes(forbidden) ? htmlPage(406) : undefined);
};

const checkResult = async (stage: Stage, id: string): Promise<void> => {
  const { result } = await stage.completed(id);
  check(String(result).includes('paid'), `Task ${id} has lost its result.`);
};

/** Each reply replaces the response to one dequeue, and keeps one report from Spool. */
const survives = (replies: readonly Reply[]) => async (stage: Stage) => {
  for (const reply of replies) {
    stage.proxy.after = inTurn([reply], (_, real) => leasesOf(real).length > 0);
    stage.proxy.before = inTurn([reply], (request) => does(request, 'complete'));
    await checkResult(stage, await stage.enqueue({ text: 'paid' }));
  }
};

export const gatewayCases: readonly Case[] = [
  {
    name: 'refused-progress',
    rule: 'Repeat a failed keepalive without its progress.',
    source: 'worker-protocol.md#keepalives-in-a-batch',
    queue: shortLease,
    async run(stage) {
      addFirewall(stage);
      await runLongHandler(stage, { progress: forbidden });
    },
  },
  {
    name: 'error-pages',
    rule: 'After a 502, 408 or 429 in HTML, the effect of a call is unknown: cancel the dequeue, and repeat the report.',
    source: failedCall,
    run: survives([502, 408, 429].map(htmlPage)),
  },
  {
    name: 'foreign-200',
    rule: 'After a 200 whose body is not what the call returns, the effect of the call is unknown.',
    source: failedCall,
    run: survives([htmlPage(200), json('{"status":"ok"}')]),
  },
  {
    name: 'refused-result',
    rule: 'If a gateway refuses one result, end that task without it, and complete the other tasks.',
    source: refusal,
    slots: 8,
    async run(stage) {
      addFirewall(stage);
      const gate = stage.gate();
      const begin = (text: string) => stage.begin({ waitFor: gate.file, text }, { maxAttempts: 2 });
      const [refused, ...others] = await Promise.all([
        begin(forbidden),
        ...Array.from({ length: 7 }, () => begin('paid')),
      ]);
      // While the first report waits for its next try, the outcomes gather in one request.
      stage.proxy.after = inTurn(['drop'], (request) => does(request, 'complete'));
      gate.open();
      for (const { id } of others) await checkResult(stage, id);
      for (const { id } of [refused, ...others])
        check((await stage.ended(id)).attempt === 1, `Task ${id} ran again.`);
    },
  },
  {
    name: 'passing-refusal',
    rule: 'If a refusal has no code of Spool, try the item again before you leave anything out.',
    source: refusal,
    async run(stage) {
      stage.proxy.before = inTurn([htmlPage(403)], (request) => does(request, 'complete'));
      await checkResult(stage, await stage.enqueue({ text: 'paid' }));
    },
  },
  {
    name: 'refused-error',
    rule: 'If a gateway refuses the message of an error, fail the task with the type ERROR_REFUSED.',
    source: refusal,
    async run(stage) {
      addFirewall(stage);
      const { id, error } = await stage.ended(await stage.enqueue({ fail: forbidden }));
      check(
        error?.type === 'ERROR_REFUSED',
        `Task ${id} has the error type ${error?.type}, not ERROR_REFUSED.`,
      );
    },
  },
  {
    name: 'pauses',
    rule: 'Pause after a dequeue that fails, or that returns early without tasks.',
    source: 'worker-protocol.md#several-slots',
    slots: 1,
    async run(stage) {
      for (const reply of [json('{"tasks":[]}'), htmlPage(503)]) {
        let count = 0;
        const gate = stage.gate();
        await stage.begin({ waitFor: gate.file });
        stage.proxy.before = (request) => {
          if (!isCall(request, 'dequeue')) return undefined;
          count += 1;
          return reply;
        };
        gate.open();
        // This task ends a dequeue that is still open.
        await stage.enqueue({});
        await stage.until('a dequeue', () => count > 0);
        const startedAtMs = performance.now();
        await sleep(1_500);
        // A slow machine only lowers the count.
        check(
          count < (performance.now() - startedAtMs) / 20,
          `The worker sent ${count} dequeues, less than 20 ms apart.`,
        );
        stage.proxy.heal();
      }
    },
  },
];
