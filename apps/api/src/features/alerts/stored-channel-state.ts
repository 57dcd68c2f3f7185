/** Converts a channel's state to and from the JSON in its row. */
import type { HealthProblemKind } from '@spool/contracts';
import type { StoredChannelState } from '../../store/alerts/alert-channels.js';
import { emptyChannelState, type ChannelState } from './news.js';

/**
 * The kinds of alerts added after release 0.3.0. They are stored in a separate column, which that release does not
 * read. A 0.3.0 replica cannot detect these problems, so it would wrongly announce that they are over.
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
