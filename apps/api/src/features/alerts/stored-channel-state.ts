/** Converts a channel's state to and from the JSON in its row. */
import type { HealthProblemKind } from '@spool/contracts';
import type { StoredChannelState } from '../../store/alerts/alert-channels.js';
import { emptyChannelState, type ChannelState } from './news.js';

/**
 * Alerts of these kinds are stored in a separate column. A replica of 0.3.0 never finds such problems, so it would
 * announce that their alerts are over.
 */
const newer = new Set<HealthProblemKind>(['full-queue', 'failing-worker', 'expired-tasks']);

export const parseChannelState = (stored: StoredChannelState): ChannelState => {
  const state = stored.told === null ? emptyChannelState : (JSON.parse(stored.told) as ChannelState);
  return {
    ...state,
    alerts: [...state.alerts, ...(JSON.parse(stored.newerKinds ?? '[]') as ChannelState['alerts'])],
  };
};

export const formatChannelState = (state: ChannelState): StoredChannelState => ({
  told: JSON.stringify({ ...state, alerts: state.alerts.filter(({ kind }) => !newer.has(kind)) }),
  newerKinds: JSON.stringify(state.alerts.filter(({ kind }) => newer.has(kind))),
});
