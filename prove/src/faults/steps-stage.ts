import { ExpiryTraffic } from '../traffic/expiry-traffic.js';
import { injectAll } from './fault-stages.js';
import { cutEitherSide, killedReplica } from './faults.js';
import { JoinTraffic } from '../traffic/join-traffic.js';
import { PipelineTraffic } from '../traffic/pipeline-traffic.js';
import { Random } from '../random.js';
import type { Stage } from '../stage.js';

const drainMs = 20_000;
/** With this much time, the stage goes on until it has begun the full numbers, but not beyond `extensionMs`. */
const fullSizeFromMs = 20_000;
const extensionMs = 60_000;
const fullSize = { pipelines: 1_000, joins: 100 };

export const stepsStage: Stage = {
  name: 'steps',
  description:
    'Pipelines of follow-ups, joins and tasks that expire, while workers die, replicas are killed and COMMITs are cut.',
  weight: 2,
  minOperations: 300,
  async run(context) {
    const installation = await context.open({ withProxies: true, replicas: 2 });
    const { deadlineMs } = context;
    const random = new Random(context.seed);
    const pipelines = new PipelineTraffic(installation, random.fork());
    const joins = new JoinTraffic(installation, random.fork());
    const workloads = [pipelines, joins, new ExpiryTraffic(installation, random.fork())];
    for (const [index, traffic] of workloads.entries()) {
      context.keep(`calls of traffic ${index + 1}`, traffic.rest.calls);
      await traffic.prepare();
    }
    const sum = (of: (traffic: (typeof workloads)[number]) => number): number =>
      workloads.reduce((total, traffic) => total + of(traffic), 0);
    const wantsFullSize = deadlineMs - performance.now() >= fullSizeFromMs;
    const isTooSmall = (): boolean =>
      sum(({ rest }) => rest.calls.length) < stepsStage.minOperations ||
      (wantsFullSize && (pipelines.begun < fullSize.pipelines || joins.joinIds.length < fullSize.joins));
    let isOver = false;
    const goesOn = (): boolean =>
      !isOver || performance.now() < deadlineMs + (isTooSmall() ? extensionMs : 0);
    await Promise.all([
      injectAll([killedReplica, cutEitherSide], { installation, random }, deadlineMs).finally(
        () => (isOver = true),
      ),
      ...workloads.map((traffic) => traffic.runWhile(goesOn)),
    ]);
    const findings = await Promise.all(workloads.map((traffic) => traffic.check(drainMs)));
    return {
      counts: {
        operations: sum(({ rest }) => rest.counts.operations),
        acknowledged: sum(({ rest }) => rest.counts.acknowledged),
        unknown: sum(({ rest }) => rest.counts.unknown),
        tasks: sum(({ tasks }) => tasks.length),
      },
      findings: findings.flat(),
      notes: workloads.map(({ summary }) => summary),
    };
  },
};
