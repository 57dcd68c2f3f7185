/** Searches for an order in which calls, one after the other, would have got the answers that they got together. */
import type { Answer, Call } from './calls.js';
import { claim, copyOf, enqueue, type Leeway, settle, type State } from './model.js';

export interface Answered {
  readonly call: Call;
  readonly answer: Answer;
}

type Step = (state: State) => boolean;

/** An exchange is two steps, because a transaction settles for all of its calls before it claims. */
const stepsOf = ({ call, answer }: Answered, leeway: Leeway): Step[] => {
  if (call.verb === 'enqueue') return [(state) => enqueue(state, call, answer, leeway)];
  // An exchange leaves tasks to the callers that wait, if it has an id or asks for some types.
  const mayYield =
    call.items !== undefined && (call.dequeueDigest !== undefined || call.dequeue?.types !== undefined);
  const mayMiss = leeway.hasCompany && (leeway.hasOverlap || mayYield);
  const steps: Step[] = [];
  if (call.items !== undefined) steps.push((state) => settle(state, call, answer, leeway));
  if (call.dequeue !== undefined) steps.push((state) => claim(state, call, answer, mayMiss));
  return steps;
};

const search = (state: State, calls: readonly Step[][], isEnd: Step): State | null => {
  if (calls.every(({ length }) => length === 0)) return isEnd(state) ? state : null;
  for (const [index, [step, ...later]] of calls.entries()) {
    if (step === undefined) continue;
    const next = copyOf(state);
    const found = step(next)
      ? search(
          next,
          calls.map((steps, other) => (other === index ? later : steps)),
          isEnd,
        )
      : null;
    if (found !== null) return found;
  }
  return null;
};

/** The state after the first order that explains all answers and passes `isEnd`; null if there is none. */
export const findSerialOrder = (
  state: State,
  answered: readonly Answered[],
  leeway: Leeway,
  isEnd: Step = () => true,
): State | null =>
  search(
    state,
    answered.map((one) => stepsOf(one, leeway)),
    isEnd,
  );
