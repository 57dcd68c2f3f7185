/** A change whose answer is lost may have been made. Every call passes here, so no page reports it as a failure. */
import {
  SpoolConnectionError,
  SpoolProblem,
  SpoolTimeoutError,
  type Call,
  type CallMiddleware,
} from '@spool/client';
import { changesSomething, routes, type ChangingRoute, type Route } from '@spool/contracts';
import { serverNowMs } from '../ui/time/clock.js';
import { Doubts, nameOfChange } from './doubts.js';
import { placeOf, type OutcomePlace } from './outcome-places.js';

/** A change may have been made, or not. */
export class UnknownOutcome extends Error {
  override readonly name = 'UnknownOutcome';

  constructor(
    readonly explanation: string,
    readonly place: OutcomePlace,
    /** The name under which the call is remembered for its repeat. */
    readonly callName?: string,
  ) {
    super(`The outcome is unknown. ${explanation} Check ${place.name}.`);
  }
}

const isLost = (error: unknown): boolean => {
  if (!(error instanceof SpoolProblem))
    return error instanceof SpoolConnectionError || error instanceof SpoolTimeoutError;
  const { code, status, detail } = error;
  // A gateway that responds with a client error has not passed the request on, unless it has given up waiting.
  if (code === 'unexpected_answer') return status < 400 || status >= 500 || status === 408 || status === 499;
  if (code === 'internal_error') return !detail.includes('Nothing took effect');
  return code === 'unavailable' && detail.includes('this may have taken effect');
};

/** These calls set a value, so a second one changes nothing more. */
const settingRoutes = new Set<Route>([
  routes.openBreaker,
  routes.closeBreaker,
  routes.pauseLimitKey,
  routes.resumeLimitKey,
  routes.setKeyLimits,
  routes.removeKeyLimits,
  routes.rescheduleTask,
  routes.holdThread,
  routes.holdThreadByBody,
  routes.updateDeadTaskGroup,
  routes.pauseOperation,
  routes.cancelOperation,
  routes.undoOperation,
  routes.saveView,
  routes.updateOperator,
  routes.putAlertChannel,
]);

const allRoutes: readonly Route[] = Object.values(routes);

/** The route of a call that changes something. A sign-in is left out, because its form shows the outcome. */
const changingRouteOf = ({ method, route, body }: Call): ChangingRoute | undefined => {
  if (typeof body === 'object' && body !== null && 'dryRun' in body && body.dryRun === true) return undefined;
  const found = allRoutes.find((one) => one.method === method && one.path === route);
  return found !== undefined && changesSomething(found) && found.action !== 'session.begin'
    ? found
    : undefined;
};

/** `crypto.randomUUID` is missing on a page without HTTPS. */
const newKey = (): string => crypto.getRandomValues(new Uint32Array(4)).join('-');

const conditionOf = ({ headers }: Call): string | undefined =>
  headers['if-match'] ?? headers['if-none-match'];

/** Whether the refusal of a repeated deletion means that its subject is gone. */
const isGone = (route: ChangingRoute, { code }: SpoolProblem): boolean =>
  route.method === 'DELETE' &&
  (code.endsWith('not_found') || (route === routes.signOut && code === 'unauthenticated'));

/** Whether the refusal of a repeat is true of the first call too. Else the first call may be what has caused it. */
const isDefinite = (route: ChangingRoute, call: Call, { code, status }: SpoolProblem): boolean => {
  if (code === 'unexpected_answer') return false;
  if (conditionOf(call) !== undefined) return status === 400;
  return (
    (route.takesIdempotencyKey === true || route.method === 'DELETE') && [400, 404, 409].includes(status)
  );
};

const explain = (error: unknown): string => {
  const lost = 'Spool has not confirmed the change, but may have made it.';
  if (isLost(error) || !(error instanceof SpoolProblem))
    return error instanceof SpoolProblem && error.status >= 400
      ? lost
      : `${lost} If your sign-in at a gateway has ended, reload the page.`;
  if (error.code === 'precondition_failed' || error.code === 'idempotency_key_reused')
    return 'Spool refused the second try, probably because it had made the change at the first.';
  return `Spool may have made the change at the first try. It refused the second: ${error.detail}`;
};

const repeatDelaysMs = [200, 1_000];
/** A call that has run into its timeout is repeated only once. */
const patienceMs = 10_000;

const pause = (delayMs: number) => new Promise((resolve) => void setTimeout(resolve, delayMs));

/** The idempotency keys of the calls without an answer, also of those whose route takes none. */
const unanswered = new Doubts<string>();

/**
 * Repeats a change without an answer if that is harmless, and otherwise rejects with {@link UnknownOutcome}. An equal
 * call counts as its repeat, and gets the same idempotency key.
 */
export const repeatLostChanges: CallMiddleware = async <Result>(call: Call, next: () => Promise<Result>) => {
  const route = changingRouteOf(call);
  if (route === undefined) return await next();
  // A save raises the version, so it is also in the way of a later save with other values.
  const name = nameOfChange(call.method, call.url, conditionOf(call) ?? call.body);
  const key = unanswered.get(name) ?? newKey();
  if (route.takesIdempotencyKey) call.headers['idempotency-key'] = key;
  const isHarmless = route.takesIdempotencyKey ?? (route.method === 'DELETE' || settingRoutes.has(route));
  const startedAtMs = performance.now();
  for (let repeats = 0; ; repeats += 1) {
    try {
      const result = await next();
      unanswered.delete(name);
      return result;
    } catch (error) {
      if (isLost(error)) unanswered.set(name, key);
      else if (unanswered.get(name) === undefined || !(error instanceof SpoolProblem)) throw error;
      else if (isGone(route, error)) {
        unanswered.delete(name);
        // The response to a deletion has no body.
        return undefined as Result;
      } else if (isDefinite(route, call, error)) {
        unanswered.delete(name);
        throw error;
      }
      const delayMs = repeatDelaysMs[repeats];
      const hasTime = repeats === 0 || performance.now() - startedAtMs < patienceMs;
      if (!isHarmless || !isLost(error) || delayMs === undefined || !hasTime)
        throw new UnknownOutcome(explain(error), placeOf(call), name);
      await pause(delayMs);
    }
  }
};

interface FindableChange<Result> {
  /** The values that tell this change from others. */
  readonly name: readonly unknown[];
  readonly send: () => Promise<Result>;
  /** Reads the result; undefined if Spool does not show the change. `sinceMs` is a time just before the first try. */
  readonly find: (sinceMs: number) => Promise<Result | undefined>;
}

/** The console knows the time of the database only roughly. */
const clockToleranceMs = 2_000;

const unfound = new Doubts<{ readonly sinceMs: number; readonly outcome: UnknownOutcome }>();

/** Sends a change that must not be repeated blindly. After a lost answer, and before a repeat, it looks for the result. */
export const sendOrFind = async <Result>({
  name: parts,
  send,
  find,
}: FindableChange<Result>): Promise<Result> => {
  const name = nameOfChange(...parts);
  const before = unfound.get(name);
  const sinceMs = before?.sinceMs ?? serverNowMs() - clockToleranceMs;
  const look = async (outcome: UnknownOutcome): Promise<Result | undefined> => {
    unfound.set(name, { sinceMs, outcome });
    const found = await find(sinceMs).catch((failure: unknown) => {
      if (failure instanceof SpoolProblem && failure.code.endsWith('not_found')) return undefined;
      throw outcome;
    });
    if (found === undefined) return undefined;
    unfound.delete(name);
    if (outcome.callName !== undefined) unanswered.delete(outcome.callName);
    return found;
  };
  const earlier = before === undefined ? undefined : await look(before.outcome);
  if (earlier !== undefined) return earlier;
  try {
    const result = await send();
    unfound.delete(name);
    return result;
  } catch (error) {
    const found = error instanceof UnknownOutcome ? await look(error) : undefined;
    if (found === undefined) throw error;
    return found;
  }
};
