import type { ProblemFacts } from '../store/monitoring/problem-facts.js';

export type ThreadFacts = Pick<ProblemFacts, 'queues' | 'leases' | 'retries' | 'stalls' | 'isComplete'>;

/** Gives other features the facts that monitoring has read to find problems. */
export abstract class ProblemFactsSource {
  /**
   * Returns the facts without a long wait. With a large backlog a fresh read takes seconds, so the result may be cached
   * or incomplete.
   */
  abstract readPromptly(): Promise<ThreadFacts>;
}
