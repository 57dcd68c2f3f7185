import { setTimeout as sleep } from 'node:timers/promises';
import { does, htmlPage, isCall, leasesOf, type Reply, type Request } from '../messages.js';
import { type Fault, inTurn } from '../proxy.js';
import { type Case, check, longPatienceMs, shortLease, type Stage } from '../stage.js';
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

const problem = (status: number, code: string): Reply => ({
  status,
  headers: { 'content-type': 'application/problem+json' },
  text: JSON.stringify({
    type: 'about:blank',
    title: code,
    status,
    code,
    detail: code,
    requestId: 'conformance',
  }),
});

const addFirewall = ({ proxy }: Stage): void => {
  proxy.before = ({ text }) => (text.includes(forbidden) ? htmlPage(406) : undefined);
};

const checkResult = async (stage: Stage, id: string): Promise<void> => {
  const { result } = await stage.completed(id);
  check(String(result).includes('paid'), `Task ${id} has lost its result.`);
};

/** Each fault replaces the response to one dequeue, and keeps one report from Spool. */
const survives = (faults: readonly Fault[]) => async (stage: Stage) => {
  for (const fault of faults) {
    stage.proxy.after = inTurn([fault], (_, real) => leasesOf(real).length > 0);
    stage.proxy.before = inTurn([fault], (request) => does(request, 'complete'));
    await checkResult(stage, await stage.enqueue({ text: 'paid' }));
  }
};

const retryAfterSeconds = 3;
/** A timer can fire a little early. */
const timerSlackMs = 100;

/** Answers the next such call with `Retry-After`, and measures the pause before its next try. */
const checkPause = async (
  stage: Stage,
  status: number,
  call: string,
  matches: (request: Request) => boolean,
): Promise<void> => {
  const page = htmlPage(status);
  const reply = { ...page, headers: { ...page.headers, 'retry-after': String(retryAfterSeconds) } };
  const arrivalsMs: number[] = [];
  stage.proxy.before = (request) =>
    matches(request) && arrivalsMs.push(performance.now()) === 1 ? reply : undefined;
  // This task also ends a dequeue that is still open.
  const id = await stage.enqueue({});
  await stage.until(`a second try of the ${call}`, () => arrivalsMs.length > 1);
  const [firstMs = 0, secondMs = 0] = arrivalsMs;
  const pauseMs = Math.round(secondMs - firstMs);
  // A slow machine only lengthens the pause.
  check(
    pauseMs >= retryAfterSeconds * 1_000 - timerSlackMs,
    `The worker repeated the ${call} after ${pauseMs} ms, although Retry-After asked for ${retryAfterSeconds} s.`,
  );
  await stage.completed(id);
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
    name: 'retry-after',
    rule: 'Pause for the seconds in Retry-After before the next try, if the leases leave time for that.',
    source: failedCall,
    slots: 1,
    queue: { keepaliveTimeoutMs: longPatienceMs },
    async run(stage) {
      await checkPause(stage, 429, 'report', (request) => does(request, 'complete'));
      await checkPause(stage, 503, 'dequeue', (request) => isCall(request, 'dequeue'));
    },
  },
  {
    name: 'repeated-dequeue-id',
    rule: 'Give every try a new Spool-Dequeue-Id, and turn off the automatic retries of your HTTP client.',
    source: 'worker-protocol.md#repeating-a-report',
    // HTTP clients repeat a request by themselves after these faults. The referee compares the ids.
    run: survives(['drop', htmlPage(503)]),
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
    name: 'refused-dequeues',
    rule: 'After a refused dequeue, keep trying or end the process. Never give up inside a process that goes on.',
    source: failedCall,
    slots: 1,
    async run(stage) {
      stage.mayExit = true;
      const supervised = (look: () => boolean) => () => {
        if (stage.program.ending !== null) stage.startProgram();
        return look();
      };
      const refusals = [htmlPage(404), problem(401, 'unauthenticated'), problem(404, 'queue_not_found')];
      const faults: Fault[] = [htmlPage(503), 'drop'];
      for (const fault of refusals) faults.splice(stage.draw(0, faults.length), 0, fault);
      stage.proxy.before = inTurn(faults, (request) => isCall(request, 'dequeue'));
      // This task ends a dequeue that is still open.
      await stage.enqueue({}, { maxAttempts: 10 });
      while (faults.length > 0) {
        const left = faults.length;
        await stage.until(
          'another dequeue',
          supervised(() => faults.length < left),
        );
      }
      const id = await stage.enqueue({});
      await stage.until(
        'another dequeue',
        supervised(() => stage.runsOf(id).length > 0),
      );
      await stage.completed(id);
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
