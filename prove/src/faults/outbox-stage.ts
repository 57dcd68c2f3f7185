import { Random } from '../random.js';
import { goesOn, type Stage } from '../stage.js';
import { OutboxTraffic } from '../traffic/outbox-traffic.js';
import { injectAll } from './fault-stages.js';
import { killedReplica } from './faults.js';

const drainMs = 20_000;

export const outboxStage: Stage = {
  name: 'outbox',
  description:
    'Edits that replace and debounce through an outbox with two relays, while relays, workers and replicas are killed.',
  weight: 1,
  minOperations: 100,
  async run(context) {
    const installation = await context.open({ replicas: 2 });
    const random = new Random(context.seed);
    const traffic = new OutboxTraffic(installation, random.fork());
    const { rest, relays } = traffic;
    context.keep('calls of the workers', rest.calls);
    await traffic.prepare();
    const hasRepeats = (): boolean => relays.kills > 0 && relays.repeats > 0;
    let isOver = false;
    await Promise.all([
      injectAll([killedReplica], { installation, random }, context.deadlineMs).finally(() => (isOver = true)),
      // The calls count only once the relays have met their trouble.
      traffic.runWhile(() => !isOver || goesOn(outboxStage, context, hasRepeats() ? rest.calls.length : 0)),
    ]);
    const findings = await traffic.check(drainMs);
    return {
      counts: { tasks: traffic.tasks.length, ...rest.counts },
      findings,
      shortfalls: hasRepeats() ? [] : ['no relay was killed, or no row was sent again'],
      notes: [traffic.summary],
    };
  },
};
