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
import { Doubts, nameOfChange, reportRepeat } from './doubts.js';
import { placeOf, type OutcomePlace } from './outcome-places.js';

/** A change may have been made, or not. */
export class UnknownOutcome extends Error {
  override readonly name = 'UnknownOutcome';

  constructor(
    readonly explanation: string,
    readonly place: OutcomePlace,
    /** The name under which the call is remembered for its repeat. */
    readonly callName?: string,
    /** Spool's refusal of the repeat, which the first try may have caused. */
    readonly refusal?: SpoolProblem,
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
  if (conditionOf(call) !== undefined || settingRoutes.has(route)) return status === 400;
  return (
    (route.takesIdempotencyKey === true || route.method === 'DELETE') && [400, 404, 409].includes(status)
  );
};

const refusalOf = (error: unknown): SpoolProblem | undefined =>
  error instanceof SpoolProblem && !isLost(error) ? error : undefined;

const explain = (error: unknown): string => {
  if (refusalOf(error) !== undefined)
    return 'Spool may have made the change at the first try, and refused the second.';
  const lost = 'Spool has not confirmed the change, but may have made it.';
  return error instanceof SpoolProblem && error.status >= 400
    ? lost
    : `${lost} If your sign-in at a gateway has ended, reload the page.`;
};

const repeatDelaysMs = [200, 1_000];
/** A call that has run into its timeout is repeated only once. */
const patienceMs = 10_000;

const pause = (delayMs: number) => new Promise((resolve) => void setTimeout(resolve, delayMs));

/** The idempotency keys of the calls without an answer, also of those whose route takes none. */
const unanswered = new Doubts<string>();

/** A deletion may have removed what an unanswered call had created, such as an API key, whose replay would be useless. */
const endCreationsBeside = ({ url }: Call): void => {
  const start = nameOfChange('POST', url.slice(0, url.lastIndexOf('/'))).slice(0, -1);
  for (const [name] of unanswered.entries()) if (name.startsWith(start)) unanswered.delete(name);
};

/**
 * Repeats a change without an answer if that is harmless, and otherwise rejects with {@link UnknownOutcome}. An equal
 * call counts as its repeat, and gets the same idempotency key.
 */
export const repeatLostChanges: CallMiddleware = async <Result>(call: Call, next: () => Promise<Result>) => {
  const route = changingRouteOf(call);
  if (route === undefined) return await next();
  // A save raises the version, so it is also in the way of a later save with other values.
  const name = nameOfChange(call.method, call.url, conditionOf(call) ?? call.body);
  const earlierKey = unanswered.get(name);
  const key = earlierKey ?? newKey();
  // `runOperation` reports the repeat of an operation, because it may find that the change has been reverted since.
  const isReplay = earlierKey !== undefined && route.takesIdempotencyKey && route !== routes.createOperation;
  if (route.takesIdempotencyKey) call.headers['idempotency-key'] = key;
  const isHarmless = route.takesIdempotencyKey ?? (route.method === 'DELETE' || settingRoutes.has(route));
  const startedAtMs = performance.now();
  for (let repeats = 0; ; repeats += 1) {
    try {
      const result = await next();
      unanswered.delete(name);
      if (isReplay) reportRepeat();
      if (route.method === 'DELETE') endCreationsBeside(call);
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
        throw new UnknownOutcome(explain(error), placeOf(call), name, refusalOf(error));
      await pause(delayMs);
    }
  }
};

interface FindableChange<Result> {
  /** The values that tell this change from others. */
  readonly name: readonly unknown[];
  readonly send: () => Promise<Result>;
  /** Reads, before the first try, a state that the change will alter. */
  readonly readMark?: () => Promise<string>;
  /** Reads the result; undefined if Spool does not show the change. `sinceMs` is a time just before the first try. */
  readonly find: (sinceMs: number, mark: string | undefined) => Promise<Result | undefined>;
}

/** The console knows the time of the database only roughly. */
const clockToleranceMs = 2_000;

interface Unfound {
  readonly sinceMs: number;
  readonly mark: string | undefined;
  readonly outcome: UnknownOutcome;
  readonly read: () => Promise<unknown>;
}

const unfound = new Doubts<Unfound>();

/** Makes the next try of a change a new change. */
export const endDoubt = (parts: readonly unknown[]): void => {
  const name = nameOfChange(...parts);
  const callName = unfound.get(name)?.outcome.callName;
  unfound.delete(name);
  if (callName !== undefined) unanswered.delete(callName);
};

/** Whether Spool shows a try of the same call with other values, such as an earlier save of the same form. */
const showsOtherTry = async (name: string, { callName }: UnknownOutcome): Promise<boolean> => {
  for (const [other, { outcome, read }] of unfound.entries())
    if (other !== name && outcome.callName === callName && (await read()) !== undefined) return true;
  return false;
};

/** Sends a change that must not be repeated blindly. After a lost answer, and before a repeat, it looks for the result. */
export const sendOrFind = async <Result>({
  name: parts,
  send,
  readMark,
  find,
}: FindableChange<Result>): Promise<Result> => {
  const name = nameOfChange(...parts);
  const before = unfound.get(name);
  const sinceMs = before?.sinceMs ?? serverNowMs() - clockToleranceMs;
  const mark = before?.mark ?? (await readMark?.());
  const look = async (outcome: UnknownOutcome): Promise<Result | undefined> => {
    const read = () =>
      find(sinceMs, mark).catch((failure: unknown) => {
        if (failure instanceof SpoolProblem && failure.code.endsWith('not_found')) return undefined;
        throw outcome;
      });
    unfound.set(name, { sinceMs, mark, outcome, read });
    const found = await read();
    if (found !== undefined) endDoubt(parts);
    return found;
  };
  const earlier = before === undefined ? undefined : await look(before.outcome);
  if (earlier !== undefined) {
    reportRepeat();
    return earlier;
  }
  try {
    const result = await send();
    unfound.delete(name);
    return result;
  } catch (error) {
    if (!(error instanceof UnknownOutcome)) throw error;
    const found = await look(error);
    if (found !== undefined) return found;
    if (error.refusal === undefined || (await showsOtherTry(name, error))) throw error;
    // Spool shows no try of this tab, so none of them has caused the refusal.
    endDoubt(parts);
    throw error.refusal;
  }
};
