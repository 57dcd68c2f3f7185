import type { Entry, Finding } from '../history.js';
import { clockSlackMs } from './evidence.js';

/**
 * R31: no lease expires before the start of its call plus `leaseMs`. The search for an order shows the other half of the
 * rule, that only a call ends a lease before its expiry (R7).
 */
export const checkPromisedLeases = (entries: readonly Entry[]): Finding[] =>
  entries.flatMap(({ startedAtMs, endedAtMs, request, response }) =>
    (response?.claimed ?? []).flatMap(({ id, leaseExpiresAtMs }): Finding[] => {
      if (response?.leaseMs === undefined) return [{ rule: 'R31', text: `task ${id} came without leaseMs` }];
      // A lease began before its response arrived. That bound compares no two clocks, so it needs no slack.
      const byResponseMs = endedAtMs + (request.claim?.keepaliveTimeoutMs ?? Infinity);
      const earlyMs =
        startedAtMs + response.leaseMs - Math.min(byResponseMs, leaseExpiresAtMs + clockSlackMs);
      const text = `the lease of task ${id} expires at least ${Math.round(earlyMs)} ms earlier than leaseMs promises`;
      return earlyMs > 0 ? [{ rule: 'R31', text }] : [];
    }),
  );
