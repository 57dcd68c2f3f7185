import type { HealthProblemKind } from '@spool/contracts';
import { longPauseMs } from '@spool/thread-engine';
import { type Alert, keyOf } from './alerts.js';

const waitingKinds = new Set<HealthProblemKind>(['long-wait', 'blocked-thread']);

const hasPausedKeys = ({ problems }: Alert): boolean =>
  problems.some(({ numbers }) => (numbers['pausedKeys'] ?? 0) > 0);

/**
 * Between two pauses of a key, its old tasks look like an ordinary backlog until a handler has paused the key again. So
 * if this replica has lately seen a paused key, an alert about waiting tasks must last for `quietMs` before it begins.
 */
export class PauseGaps {
  private pausedAtMs = -Infinity;
  private firstSeenMs = new Map<string, number>();

  bridge(alerts: readonly Alert[], nowMs: number, quietMs: number): readonly Alert[] {
    const waits = alerts.filter(({ kind, severity }) => waitingKinds.has(kind) && severity !== 'info');
    this.firstSeenMs = new Map(waits.map(keyOf).map((key) => [key, this.firstSeenMs.get(key) ?? nowMs]));
    if (alerts.some(hasPausedKeys)) this.pausedAtMs = nowMs;
    if (nowMs - this.pausedAtMs > longPauseMs) return alerts;
    return alerts.map((alert) =>
      nowMs - (this.firstSeenMs.get(keyOf(alert)) ?? -Infinity) < quietMs
        ? { ...alert, isActive: false, isLingering: true }
        : alert,
    );
  }
}
