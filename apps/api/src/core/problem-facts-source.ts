import type { ProblemFacts } from '../store/monitoring/problem-facts.js';

export type ThreadFacts = Pick<ProblemFacts, 'queues' | 'leases' | 'retries' | 'stalls' | 'isComplete'>;

/** Lets a feature other than monitoring use the facts that the problems have read. */
export abstract class ProblemFactsSource {
  /** A large backlog makes the read take seconds. The caller then gets the last facts, or incomplete ones. */
  abstract readPromptly(): Promise<ThreadFacts>;
}
