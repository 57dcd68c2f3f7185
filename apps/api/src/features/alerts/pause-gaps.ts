import type { HealthProblemKind } from '@spool/contracts';
import { longPauseMs } from '@spool/thread-engine';
import { type Alert, keyOf } from './alerts.js';

const waitingKinds = new Set<HealthProblemKind>(['long-wait', 'blocked-thread']);

const hasPausedKeys = ({ problems }: Alert): boolean =>
  problems.some(({ numbers }) => (numbers['pausedKeys'] ?? 0) > 0);

/** A thread that waits for a paused key of another queue is only a note. */
const mayWaitForKey = ({ kind, problems }: Alert): boolean =>
  kind === 'blocked-thread' && problems.some(({ severity }) => severity === 'info');

/**
 * Between two pauses of a key, its old tasks look like an ordinary backlog until a handler has paused the key again. So
 * in a queue that this replica has lately seen wait for a paused key, an alert about waiting tasks must last for
 * `quietMs` before it begins.
 */
export class PauseGaps {
  private readonly pausedAtMs = new Map<string, number>();
  private firstSeenMs = new Map<string, number>();

  bridge(alerts: readonly Alert[], nowMs: number, quietMs: number): readonly Alert[] {
    const waits = alerts.filter(({ kind, severity }) => waitingKinds.has(kind) && severity !== 'info');
    this.firstSeenMs = new Map(waits.map(keyOf).map((key) => [key, this.firstSeenMs.get(key) ?? nowMs]));
    if (alerts.some(hasPausedKeys))
      for (const alert of alerts)
        if (hasPausedKeys(alert) || mayWaitForKey(alert)) this.pausedAtMs.set(alert.queue, nowMs);
    for (const [queue, atMs] of this.pausedAtMs)
      if (nowMs - atMs > longPauseMs) this.pausedAtMs.delete(queue);
    return alerts.map((alert) =>
      this.pausedAtMs.has(alert.queue) && nowMs - (this.firstSeenMs.get(keyOf(alert)) ?? -Infinity) < quietMs
        ? { ...alert, isActive: false, isLingering: true }
        : alert,
    );
  }
}
