import type { ProblemFacts } from '../store/monitoring/problem-facts.js';

export type ThreadFacts = Pick<ProblemFacts, 'queues' | 'leases' | 'retries' | 'stalls' | 'isComplete'>;

/** Gives other features the facts that monitoring has read to find problems. */
export abstract class ProblemFactsSource {
  /** A large backlog makes the read take seconds. The caller then gets the last facts, or incomplete ones. */
  abstract readPromptly(): Promise<ThreadFacts>;
}
