import { setTimeout as pause } from 'node:timers/promises';
import { BurstTraffic, deletedQueue, teamQueues } from './burst-traffic.js';
import { checkHistory, nameThreadOf } from '../checker/check-history.js';
import {
  collectEvidence,
  collectLineage,
  entriesOfOperations,
  type NameThread,
  type OperationRecord,
  readFinalStates,
} from '../checker/evidence.js';
import { checkPromisedLeases } from '../checker/lease-checks.js';
import { checkDeletedQueue, checkQueues, checkRefusals } from '../checker/queue-checks.js';
import { checkThreadHistory, collectMembers, type FormerMember } from '../checker/thread-history-checks.js';
import { ApiReader, RecordingClient } from './clients.js';
import { countEntries, type Finding, type Item, latenciesOf, nowMs } from '../history.js';
import type { Installation } from '../installation.js';
import { Random } from '../random.js';
import { checkSchedules, prepareSchedules } from './scheduled-traffic.js';
import { goesOn, type Stage, type StageResult } from '../stage.js';
import { Operator, Producer, TrafficState, Worker } from './actors.js';
import { denseTraffic, type TrafficPlan, trafficQueueNames, trafficQueues } from './traffic-plan.js';

const drainTimeoutMs = 30_000;

const hasEnded = ({ operation: { state, undo } }: OperationRecord): boolean =>
  state !== 'running' && state !== 'canary' && state !== 'paused' && undo !== 'running';

/** Reads all operations with their tasks. */
const readOperations = async (reader: ApiReader): Promise<OperationRecord[]> => {
  const operations = await reader.operations();
  return await Promise.all(
    operations.map(async (operation) => ({ operation, tasks: await reader.operationTasks(operation.id) })),
  );
};

interface Actor {
  act(): Promise<void>;
}

/** Concurrent producers, workers and operators of one installation. */
export class Traffic {
  private readonly state = new TrafficState();
  private readonly workers: readonly Worker[];
  private readonly actors: readonly Actor[];
  private readonly closer: RecordingClient;
  private readonly bursts: BurstTraffic | null;

  constructor(
    private readonly installation: Installation,
    random: Random,
    plan: TrafficPlan,
  ) {
    const client = (name: string): RecordingClient => new RecordingClient(name, installation, random.fork());
    const named = <Of>(role: string, count: number, make: (client: RecordingClient) => Of): Of[] =>
      Array.from({ length: count }, (_, index) => make(client(`${role}-${index + 1}`)));
    const { state } = this;
    const reader = new ApiReader(installation);
    this.workers = named('worker', plan.workers, (one) => new Worker(one, reader, random.fork(), state));
    this.bursts = plan.hasBursts ? new BurstTraffic(installation, random.fork()) : null;
    this.actors = [
      ...(this.bursts === null ? [] : [this.bursts]),
      ...named('producer', plan.producers, (one) => new Producer(one, random.fork(), state, plan)),
      ...this.workers,
      ...named('operator', plan.operators, (one) => new Operator(one, random.fork(), state)),
    ];
    this.closer = client('closer');
  }

  get notes(): string[] {
    return this.bursts === null ? [] : [this.bursts.summary];
  }

  /** Creates the queues and the schedules. */
  async prepare(): Promise<void> {
    const reader = new ApiReader(this.installation);
    for (const { name, ...configuration } of trafficQueues) await reader.putQueue(name, configuration);
    await this.bursts?.prepare();
    await prepareSchedules(this.installation);
  }

  /** Runs the traffic until a time of `performance.now()`. */
  run(untilMs: number): Promise<void> {
    return this.runWhile(() => performance.now() < untilMs);
  }

  /** Runs the traffic as long as the condition holds. */
  async runWhile(condition: () => boolean): Promise<void> {
    const keepActing = async (actor: Actor): Promise<void> => {
      while (condition()) await actor.act();
    };
    await Promise.all(this.actors.map(keepActing));
    await Promise.all([...this.workers.map((worker) => worker.finish()), this.bursts?.finish()]);
  }

  /**
   * Ends all operations and completes all remaining tasks. A task that cannot be completed in time is a finding, and
   * so is an operation that does not end.
   */
  async drain(withinMs = drainTimeoutMs): Promise<Finding[]> {
    const { findings } = this.state;
    const reader = new ApiReader(this.installation);
    const queues = [...trafficQueueNames, ...((await this.bursts?.reopen()) ?? [])];
    await Promise.all(queues.map((queue) => this.closer.sendQueueCommand(queue, 'resume')));
    const deadlineMs = performance.now() + withinMs;
    for (;;) {
      await Promise.all(queues.map((queue) => this.claimAndComplete(queue)));
      const running = await this.cancelOperations(reader);
      const left = await this.liveTasks(reader, queues);
      if (left.length === 0 && running.length === 0)
        return [...findings, ...((await this.bursts?.checkTags()) ?? [])];
      if (performance.now() > deadlineMs) {
        const text =
          left.length === 0
            ? `operation ${running.join(', ')} does not end`
            : `never to be dequeued: tasks ${left.slice(0, 10).join(', ')}`;
        return [...findings, { rule: 'stuck', text }];
      }
      await pause(20);
    }
  }

  /** Cancels the operations that wait for an operator. Returns those that have not ended. */
  private async cancelOperations(reader: ApiReader): Promise<string[]> {
    const running = (await reader.operations()).filter((operation) => !hasEnded({ operation, tasks: [] }));
    for (const { id, state } of running)
      if (state === 'paused') await this.closer.commandOperation(id, 'cancel');
    return running.map(({ id }) => id);
  }

  private async claimAndComplete(queue: string): Promise<void> {
    const claim = { max: 50, waitMs: 200, workerId: 'closer', keepaliveTimeoutMs: 5_000 };
    const { response } = await this.closer.dequeue(queue, claim);
    const items = (response?.claimed ?? []).map(({ id, token }): Item => ({ verb: 'complete', id, token }));
    if (items.length > 0) await this.closer.exchange(queue, items, null);
  }

  private async liveTasks(reader: ApiReader, queues: readonly string[]): Promise<string[]> {
    const lists = await Promise.all(
      queues.flatMap((queue) => [reader.tasks(queue, 'ENQUEUED'), reader.tasks(queue, 'IN_PROGRESS')]),
    );
    return lists.flat().map(({ id }) => id);
  }
}

const checkThreadHistories = async (
  reader: ApiReader,
  members: readonly FormerMember[],
  nameThread: NameThread,
): Promise<Finding[]> => {
  const findings: Finding[] = [];
  for (const [name, own] of Map.groupBy(members, ({ queue, threadId }) => nameThread(queue, threadId))) {
    const [first] = own;
    if (first !== undefined)
      findings.push(
        ...checkThreadHistory(name, own, await reader.threadHistory(first.queue, first.threadId)),
      );
  }
  return findings;
};

/** Checks the history of an installation after its traffic was drained. */
export const checkTraffic = async (
  installation: Installation,
  found: readonly Finding[] = [],
): Promise<StageResult> => {
  const { recorder } = installation;
  const { undosStartedAtMs } = recorder;
  const reader = new ApiReader(installation);
  const operations = await readOperations(reader);
  const calledQueues = new Set(recorder.entries.map(({ request }) => request.queue));
  const queues = [...trafficQueues, ...teamQueues.filter(({ name }) => calledQueues.has(name))];
  const lists = await Promise.all(queues.map(({ name }) => reader.tasks(name)));
  const listed = lists.flat();
  const lineage = collectLineage(listed, operations);
  const entries = [
    // The records of a deleted queue are gone, and the search for an order needs them.
    ...recorder.entries.filter(({ request }) => request.queue !== deletedQueue),
    ...entriesOfOperations(operations, lineage, { undosStartedAtMs, readAtMs: nowMs() }),
  ];
  recorder.addDiscarded(
    operations.flatMap(({ tasks }) =>
      tasks.flatMap(({ id, outcome }) => (outcome === 'deleted' ? [Number(id)] : [])),
    ),
  );
  const evidence = collectEvidence(entries, lineage);
  const finalStates = await readFinalStates(reader, entries, evidence, listed);
  const { findings, threads, undecided } = checkHistory(entries, evidence, finalStates, queues);
  return {
    counts: { ...countEntries(recorder.entries), threads, undecided },
    findings: [
      ...found,
      ...checkQueues(recorder.entries, collectEvidence(recorder.entries, lineage), finalStates),
      ...checkRefusals(recorder.entries, deletedQueue),
      ...checkDeletedQueue(recorder.entries, deletedQueue),
      ...findings,
      ...checkPromisedLeases(entries),
      ...(await checkThreadHistories(reader, collectMembers(entries, listed), nameThreadOf(queues))),
      ...(await checkSchedules(installation)),
    ],
    latenciesMs: latenciesOf(recorder.entries),
  };
};

/** Many clients of three replicas, without faults. */
export const steadyTraffic: Stage = {
  name: 'steady-traffic',
  description: 'Many concurrent clients of three replicas, without faults; their history is checked.',
  weight: 2,
  minOperations: 300,
  async run(context) {
    const installation = await context.open();
    const traffic = new Traffic(installation, new Random(context.seed), denseTraffic);
    await traffic.prepare();
    const { entries } = installation.recorder;
    await traffic.runWhile(() => goesOn(steadyTraffic, context, entries.length));
    const stuck = await traffic.drain();
    return { ...(await checkTraffic(installation, stuck)), notes: traffic.notes };
  },
};
