import type { ProblemFacts } from '../store/problem-facts.js';

/** Lets a feature other than monitoring use the facts that the problems have read. */
export abstract class ProblemFactsSource {
  abstract read(): Promise<ProblemFacts>;
}
