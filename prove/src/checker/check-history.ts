import {
  copyInstallation,
  type Installation,
  newInstallation,
  type QueueSettings,
} from '@spool/oracle/installation.js';
import type { Entry, Finding } from '../history.js';
import {
  collectTaskFacts,
  type Evidence,
  type FinalState,
  type NameThread,
  splitByThread,
  type Step,
  type TaskFacts,
  type ThreadEvent,
  type ThreadHistory,
} from './evidence.js';
import { checkIntervals } from './interval-checks.js';
import { replayEvent, replayLapse } from './replay.js';

/** The result of the search for one thread. */
type Explanation =
  | { readonly verdict: 'explained' }
  | { readonly verdict: 'undecided' }
  /** No order of the calls explains the responses. The contradictions are those of the longest partial order. */
  | {
      readonly verdict: 'impossible';
      readonly explained: number;
      readonly contradictions: readonly string[];
    };

/** The number of steps after which a search gives up. */
const maxTries = 30_000;

/** The events of a partial order, and the model after them. */
interface Node {
  readonly done: readonly boolean[];
  readonly count: number;
  readonly model: Installation;
}

/** Identifies nodes with the same successors. */
const keyOf = ({ done, model }: Node): string => {
  const firstOpen = done.indexOf(false);
  const after = done.slice(firstOpen).map((isDone) => (isDone ? 1 : 0));
  const tasks = model.tasks.map(
    ({ id, state, scheduledAtMs, attempt, lease, settlements }) =>
      `${id} ${state} ${scheduledAtMs} ${attempt} ${lease?.token} ${lease?.expiresAtMs} ${settlements.length}`,
  );
  return `${firstOpen} ${after.join('').replace(/0+$/, '')} ${tasks.join()}`;
};

/**
 * Searches an order of one thread's calls that explains every response. Each call takes effect at one instant between
 * its start and its response; a call without a response takes effect at any time after its start, or never. Replayed
 * in this order, the model must return the same results as the service. Leases lapse in between.
 */
class Search {
  private readonly seen = new Set<string>();
  private tried = 0;
  private deepest = 0;
  private contradictions: string[] = [];

  constructor(
    private readonly events: readonly ThreadEvent[],
    private readonly facts: TaskFacts,
  ) {}

  run(queues: readonly QueueSettings[]): Explanation {
    const start: Node = { done: this.events.map(() => false), count: 0, model: newInstallation(queues) };
    const isExplained = this.explore(start);
    if (isExplained) return { verdict: 'explained' };
    if (this.tried > maxTries) return { verdict: 'undecided' };
    return {
      verdict: 'impossible',
      explained: this.deepest,
      contradictions: [...new Set(this.contradictions)],
    };
  }

  private explore(start: Node): boolean {
    const stack: Node[] = [start];
    for (let node = stack.pop(); node !== undefined; node = stack.pop()) {
      const { done } = node;
      if (this.events.every((event, index) => done[index] === true || event.isOptional)) return true;
      this.tried += 1;
      if (this.tried > maxTries) return false;
      // The stack is last in, first out: the calls that started first are tried first.
      for (const next of this.successors(node).reverse()) {
        const key = keyOf(next);
        if (this.seen.has(key)) continue;
        this.seen.add(key);
        stack.push(next);
      }
    }
    return false;
  }

  /** The nodes after the next instant: a remaining call that may be first, or a lapse. */
  private successors(node: Node): Node[] {
    const open = this.events.flatMap((event, index) => (node.done[index] === true ? [] : [{ event, index }]));
    const firstEndMs = Math.min(...open.map(({ event }) => event.untilMs));
    const possible = open.filter(({ event }) => event.fromMs <= firstEndMs);
    const certain = possible.filter(({ event }) => !event.isOptional);
    const optional = possible.filter(({ event }) => event.isOptional);
    const contradictions: string[] = [];
    const nodes = [...certain, ...optional].flatMap(({ event, index }): Node[] => {
      const model = copyInstallation(node.model);
      const contradiction = replayEvent(model, event, this.facts);
      if (contradiction !== null) {
        contradictions.push(contradiction);
        return [];
      }
      return [{ done: node.done.with(index, true), count: node.count + 1, model }];
    });
    for (const { id } of node.model.tasks.filter(({ lease }) => lease !== null)) {
      const model = copyInstallation(node.model);
      if (replayLapse(model, id, this.facts, firstEndMs) === null) nodes.push({ ...node, model });
    }
    this.keepDeepest(node, contradictions);
    return nodes;
  }

  private keepDeepest({ count }: Node, contradictions: readonly string[]): void {
    if (count < this.deepest) return;
    if (count > this.deepest) this.contradictions = [];
    this.deepest = count;
    this.contradictions.push(...contradictions);
  }
}

/** The result of a check. */
export interface HistoryCheck {
  readonly findings: readonly Finding[];
  readonly threads: number;
  /** The number of threads that could not be decided. */
  readonly undecided: number;
}

const shownContradictions = 4;

/** Whether an unseen hold could affect this step: the task was deleted, or its reschedule was refused. */
const wouldShowUnseenHold = (step: Step, { deletedIds }: TaskFacts): boolean =>
  step.kind === 'items' &&
  step.items.some(({ id, verb }, index) => {
    const isRefused = verb === 'reschedule' && step.results[index]?.code === 'task_not_enqueued';
    return deletedIds.has(id) || isRefused;
  });

/**
 * Whether an unseen hold may explain a history. A dequeue without a response may have claimed a task that was deleted
 * later, or may have been undone; the service has no record of it then.
 */
const mayHideUnseenHold = (history: ThreadHistory, facts: TaskFacts, entries: readonly Entry[]): boolean => {
  const steps = history.events.flatMap((event) => event.steps);
  const last = Math.max(...history.events.map(({ entry }) => entry.endedAtMs));
  return (
    steps.some((step) => wouldShowUnseenHold(step, facts)) &&
    entries.some(
      ({ status, request, startedAtMs }) =>
        status === 'unknown' && request.claim !== null && startedAtMs < last,
    )
  );
};

/**
 * Whether a history has a task that no known call, restart or forwarding brought. Either it was forwarded and deleted
 * before anybody saw it, or another task with the same payload was deleted, which may have been restarted or forwarded
 * as this one by a call without a response.
 */
const mayHideOrigin = (history: ThreadHistory, facts: TaskFacts, { holds }: Evidence): boolean => {
  const steps = history.events.flatMap((event) => event.steps);
  const arrived = new Set(steps.flatMap((step) => (step.kind === 'arrives' ? [step.arrival.id] : [])));
  const forwarded = new Set(facts.forwardedAs.values());
  const markers = new Map(holds.map(({ claimed }) => [claimed.id, claimed.marker]));
  const hasDeletedTwin = (id: number): boolean =>
    [...markers].some(
      ([other, marker]) => other !== id && marker === markers.get(id) && facts.deletedIds.has(other),
    ) ||
    [...facts.idOfMarker].some(
      ([marker, other]) => other !== id && marker === markers.get(id) && facts.deletedIds.has(other),
    );
  const ids = steps.flatMap((step) => {
    if (step.kind === 'claimed') return [step.claimed.id];
    return step.kind === 'items' ? step.items.map(({ id }) => id) : [];
  });
  return ids.some(
    (id) => !arrived.has(id) && (forwarded.has(id) || (!facts.sourceOf.has(id) && hasDeletedTwin(id))),
  );
};

/** Names threads as the model does. */
export const nameThreadOf =
  (queues: readonly QueueSettings[]): NameThread =>
  (queue, threadId) =>
    queues.some(({ name, threadScope }) => name === queue && threadScope === 'queue')
      ? `${queue}/${threadId}`
      : threadId;

/** Decides whether a service that keeps its guarantees can have given these responses. */
export const checkHistory = (
  entries: readonly Entry[],
  evidence: Evidence,
  finalStates: ReadonlyMap<number, FinalState>,
  queues: readonly QueueSettings[],
): HistoryCheck => {
  const facts = collectTaskFacts(entries, evidence, finalStates);
  const threads = splitByThread(entries, evidence, facts, nameThreadOf(queues));
  const findings = checkIntervals({
    evidence,
    entries,
    finalStates,
    queues,
    nameThread: nameThreadOf(queues),
  });
  let undecided = 0;
  for (const history of threads) {
    const explanation = new Search(history.events, facts).run(queues);
    if (explanation.verdict === 'explained') continue;
    if (
      explanation.verdict === 'undecided' ||
      mayHideUnseenHold(history, facts, entries) ||
      mayHideOrigin(history, facts, evidence)
    )
      undecided += 1;
    else {
      const { explained, contradictions } = explanation;
      const total = history.events.length;
      const text = `no order explains ${history.name}; after ${explained} of ${total} calls: ${contradictions.slice(0, shownContradictions).join('; ')}`;
      findings.push({ rule: 'order', text });
    }
  }
  return { findings, threads: threads.length, undecided };
};
