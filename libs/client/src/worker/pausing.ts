/** Sends the pauses that handlers have asked for. Each task keeps its lease until Spool has answered. */
import { limits } from '@spool/contracts';
import { SpoolProblem } from '../errors.js';
import { isRefusal } from '../refusals.js';
import type { CallOptions } from '../transport.js';
import { messageOf } from './error-text.js';
import type { PauseLimitKeyError } from './errors.js';
import type { HeldTask } from './held-task.js';
import type { KeyPauses } from './key-pauses.js';
import { failInstead, keep, resend, type BatchParts } from './resending.js';
import { addsText, failWithoutPause, release } from './settlement.js';

export interface PausingParts extends BatchParts {
  readonly keyPauses: KeyPauses;
}

/** A task whose handler has asked for a pause. */
export interface AskedPause {
  readonly held: HeldTask;
  readonly pause: PauseLimitKeyError;
}

const leaseCodes: ReadonlySet<string> = new Set(['lease_lost', 'task_not_found', 'already_settled']);

const releaseNext = (held: HeldTask, parts: BatchParts): void => {
  const { settlement, task } = held;
  if (settlement?.kind === 'release' && addsText(settlement.thrown))
    parts.events.reportWrappedPause(task, settlement.thrown);
  held.replaceSettlement(release);
  held.failedSendings = null;
  keep(held, parts);
};

/** Sends one request for the tasks of one key. The first task speaks for the others. */
const pauseKey = async (
  [first, ...others]: readonly [AskedPause, ...AskedPause[]],
  options: CallOptions,
  parts: PausingParts,
): Promise<void> => {
  const { settings, events, backoff, keyPauses } = parts;
  const { task } = first.held;
  const all = [first, ...others];
  const forMs = first.pause.retryAfterMs;
  try {
    const reason = messageOf(first.pause.message).slice(0, limits.reasonCharacters);
    const request = { leaseToken: task.leaseToken, forMs, ...(reason !== '' && { reason }) };
    const result = await settings.client.tasks.pauseLimitKey(task.id, request, options);
    backoff.recordSuccess();
    keyPauses.confirm(result.limitKey, forMs);
    if (result.changed) events.reportPause(task, forMs, reason);
    for (const { held } of all) releaseNext(held, parts);
  } catch (error) {
    if (!(error instanceof SpoolProblem) || !isRefusal(error)) {
      const sent = all.map(({ held }) => held);
      resend(sent, { error, isForBody: false }, parts);
    } else if (leaseCodes.has(error.code)) {
      // A lease that has expired in an outage cannot pause a key, but Spool may still accept its release (R7).
      releaseNext(first.held, parts);
      for (const { held } of others) keep(held, parts);
    } else {
      events.reportRefusedPause(task, error.code, `The response was ${error.status}: ${error.detail}`);
      for (const { held, pause } of all) failInstead(held, failWithoutPause(held.settlement, pause), parts);
    }
  }
};

/** Pauses each key for the longest time that one of its tasks has asked for, and queues the tasks' releases. */
export const pauseKeys = async (
  asked: readonly AskedPause[],
  options: CallOptions,
  parts: PausingParts,
): Promise<void> => {
  const byKey = new Map<string | undefined, [AskedPause, ...AskedPause[]]>();
  for (const one of asked) {
    const ofKey = byKey.get(one.held.task.limitKey);
    if (ofKey === undefined) byKey.set(one.held.task.limitKey, [one]);
    else if (one.pause.retryAfterMs > ofKey[0].pause.retryAfterMs) ofKey.unshift(one);
    else ofKey.push(one);
  }
  await Promise.all([...byKey.values()].map((ofKey) => pauseKey(ofKey, options, parts)));
};
