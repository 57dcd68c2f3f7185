/** Reads a channel's state from the JSON in its row. */
import type { StoredChannelState } from '../../store/alerts/alert-channels.js';
import { emptyChannelState, type ChannelState } from './news.js';

export const parseChannelState = (stored: StoredChannelState): ChannelState => {
  const state = stored.told === null ? emptyChannelState : (JSON.parse(stored.told) as ChannelState);
  return {
    ...state,
    alerts: [...state.alerts, ...(JSON.parse(stored.newerKinds ?? '[]') as ChannelState['alerts'])],
  };
};
