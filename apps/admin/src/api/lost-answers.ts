/**
 * A change whose answer is lost may have been made. Its call then neither resolves nor rejects: the request is sent
 * again with the same idempotency key until Spool answers. So no page needs code for a lost answer, and a change of
 * several requests goes on where it has stopped.
 */
import {
  SpoolConnectionError,
  SpoolProblem,
  SpoolTimeoutError,
  type Call,
  type CallMiddleware,
} from '@spool/client';
import { changesSomething, routes, type ChangingRoute, type Route } from '@spool/contracts';
import { unansweredRequests, type UnansweredRequest } from '../ui/forms/unanswered.js';
import { serverNowMs } from '../ui/time/clock.js';

/** A change has not ended as usual, but must not be reported as failed. Its message stands by itself. */
export class UnusualOutcome extends Error {
  override readonly name = 'UnusualOutcome';
}

const mayHaveTakenEffect = (error: unknown): boolean =>
  error instanceof SpoolProblem
    ? error.mayHaveTakenEffect
    : error instanceof SpoolConnectionError || error instanceof SpoolTimeoutError;

/** Spool gives these refusals only to a request whose key it has not stored. Others, such as a 401 or 429, come first. */
const provesNoEffect = (error: unknown): boolean =>
  error instanceof SpoolProblem &&
  error.code !== 'unexpected_answer' &&
  [400, 404, 409, 412, 422].includes(error.status);

const allRoutes: readonly Route[] = Object.values(routes);

/** The route of a call that changes something. A sign-in is left out, because its form shows the outcome. */
const changingRouteOf = ({ method, route, body }: Call): ChangingRoute | undefined => {
  if (typeof body === 'object' && body !== null && 'dryRun' in body && body.dryRun === true) return undefined;
  const found = allRoutes.find((one) => one.method === method && one.path === route);
  return found !== undefined && changesSomething(found) && found.action !== 'session.begin'
    ? found
    : undefined;
};

/** The console repeats a request by itself after these delays, unless the operator has already waited for long. */
const repeatDelaysMs = [200, 1_000];
const patienceMs = 10_000;

const pause = (delayMs: number) => new Promise((resolve) => void setTimeout(resolve, delayMs));

const list = (request: UnansweredRequest): void =>
  unansweredRequests.set([
    ...new Map([...unansweredRequests.get(), request].map((one) => [one.key, one])).values(),
  ]);

/** Resolves when the operator wants the request to be sent again. */
const offer = async (request: Omit<UnansweredRequest, 'sendAgain'>): Promise<void> => {
  await new Promise<void>((sendAgain) => list({ ...request, sendAgain }));
  list({ ...request, sendAgain: null });
};

const sendUntilAnswered = async <Result>(key: string, send: () => Promise<Result>): Promise<Result> => {
  const [sentAt, startedAtMs] = [new Date(serverNowMs()).toISOString(), performance.now()];
  for (let repeats = 0; ; repeats += 1) {
    try {
      return await send();
    } catch (error) {
      // Spool has stored the key, but gives the stored response only to the session that has sent it.
      if (error instanceof SpoolProblem && error.code === 'idempotency_key_reused')
        throw new UnusualOutcome(
          'Spool has made the change, but cannot show its result after a new sign-in.',
        );
      const isUnknown = repeats === 0 ? mayHaveTakenEffect(error) : !provesNoEffect(error);
      if (!isUnknown || !(error instanceof Error)) throw error;
      const delayMs = repeatDelaysMs[repeats];
      const isPatient = delayMs !== undefined && performance.now() - startedAtMs < patienceMs;
      await (isPatient ? pause(delayMs) : offer({ key, sentAt, error }));
    }
  }
};

/** Gives each change an idempotency key, and repeats it with that key. A call whose route takes none is sent once. */
export const repeatLostChanges: CallMiddleware = async (call, next) => {
  const route = changingRouteOf(call);
  if (route === undefined) return await next();
  if (!route.takesIdempotencyKey)
    return await next().catch((error: unknown) => {
      if (!mayHaveTakenEffect(error)) throw error;
      throw new UnusualOutcome('The outcome is unknown. Spool has not answered, but may have done it.');
    });
  // `crypto.randomUUID` is missing on a page without HTTPS.
  const key = crypto.getRandomValues(new Uint32Array(4)).join('-');
  call.headers['idempotency-key'] = key;
  try {
    return await sendUntilAnswered(key, next);
  } finally {
    unansweredRequests.set(unansweredRequests.get().filter((one) => one.key !== key));
  }
};

/** Rejects for the second request of a save, whose failure must not hide that the first one has taken effect. */
export const savedExcept =
  (setting: string) =>
  (error: Error): never => {
    if (error instanceof UnusualOutcome) throw error;
    throw new UnusualOutcome(
      `Spool has saved everything except ${setting}. Close this form and open it again to set that. ${error.message}`,
    );
  };
