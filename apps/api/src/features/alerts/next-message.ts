import { limits } from '@spool/contracts';
import { type Envelope, alertMessageOf } from './message.js';
import { newsFor, type Situation, type ChannelState } from './news.js';

/**
 * Returns a channel's next message as JSON (null if none is due), and the channel's new state. Alerts that do not fit
 * are left for the following message.
 */
export const nextMessage = (
  before: ChannelState,
  situation: Situation,
  envelope: Envelope,
  maxAlerts: number = limits.alertsPerMessage,
): { readonly state: ChannelState; readonly message: string | null } => {
  const { state, news } = newsFor(before, situation, maxAlerts);
  if (news === null) return { state, message: null };
  const message = JSON.stringify(alertMessageOf(news, envelope));
  const fitting = limits.alertMessageBytes / Buffer.byteLength(message);
  const count = news.began.length + news.ended.length;
  return fitting >= 1 || count === 1
    ? { state, message }
    : nextMessage(before, situation, envelope, Math.max(1, Math.floor(count * fitting)));
};
