/** Decides what to announce to a channel, by comparing the current alerts with those already announced. */
import {
  patternMatches,
  healthProblemKind,
  healthProblemSeverity,
  type HealthProblemSeverity,
  limits,
} from '@spool/contracts';
import { indexBy } from '../../shared/collections.js';
import type { ChannelSettings } from '../../store/alerts/alert-channels.js';
import type { SilenceRecord } from '../../store/alerts/alert-silences.js';
import { type Alert, type AlertIdentity, alertKindOf, keyOf } from './alerts.js';

export interface Pace {
  /** The minimum time between two messages to a channel. */
  readonly gapMs: number;
  /** How long an alert must stay absent before it is reported as over. */
  readonly quietMs: number;
}

export const usualPace: Pace = { gapMs: 30_000, quietMs: 30_000 };

/** Damps flapping. Each time an alert returns soon after it ended, its `quietMs` is multiplied by this factor. */
const quietFactor = 4;
const mostReturns = 3;
const rememberedMs = 3_600_000;

interface AnnouncedAlert extends AlertIdentity {
  readonly severity: HealthProblemSeverity;
  readonly beganAtMs: number;
  readonly returns: number;
  readonly goneSinceMs: number | null;
  readonly endedAtMs: number | null;
}

/**
 * The alerts that have been announced to a channel. This is stored as JSON, and changes only when the alerts change.
 */
export interface ChannelState {
  readonly lastMessageAtMs: number | null;
  readonly alerts: readonly AnnouncedAlert[];
  /** The keys of the alerts that have begun but wait, for the end of a silence or for an earlier message. */
  readonly postponed?: readonly string[];
}

export const emptyChannelState: ChannelState = { lastMessageAtMs: null, alerts: [] };

export interface NewsItem extends Omit<Alert, 'isActive' | 'isLingering'> {
  readonly beganAtMs: number;
}

export interface News {
  readonly began: readonly NewsItem[];
  readonly ended: readonly NewsItem[];
}

export interface Situation {
  readonly nowMs: number;
  readonly alerts: readonly Alert[];
  readonly silences: readonly Pick<SilenceRecord, 'queue' | 'kind'>[];
  readonly settings: Pick<ChannelSettings, 'minSeverity' | 'queues'>;
  /** Whether the previous message is still waiting to be delivered. */
  readonly isSending: boolean;
  readonly pace: Pace;
}

const rankOf = (severity: HealthProblemSeverity): number => healthProblemSeverity.options.indexOf(severity);

const isCovered = ({ queue }: AlertIdentity, { settings }: Situation): boolean =>
  settings.queues.some((pattern) => patternMatches(pattern, queue));

const isSilenced = (alert: Alert, { silences }: Situation): boolean =>
  silences.some(
    ({ queue, kind }) =>
      patternMatches(queue, alert.queue) &&
      (kind === null ||
        alertKindOf(kind) === alert.kind ||
        alert.problems.every((problem) => problem.kind === kind)),
  );

const isWanted = (alert: Alert, situation: Situation): boolean =>
  rankOf(alert.severity) <= rankOf(situation.settings.minSeverity) && isCovered(alert, situation);

/** A postponed alert stays due as long as it has problems. Dead tasks remain long after the last of them has died. */
const isDue = (alert: Alert, postponed: ReadonlySet<string>): boolean =>
  alert.isActive || (postponed.has(keyOf(alert)) && alert.isLingering !== true && alert.problems.length > 0);

/**
 * Whether this release knows a kind of alert. Unknown kinds were stored by a newer release, and only replicas of that
 * release can tell when such an alert has ended.
 */
const isKnownKind = (kind: string): boolean => healthProblemKind.safeParse(kind).success;

const isOver = (
  { kind, endedAtMs, goneSinceMs, returns }: AnnouncedAlert,
  { nowMs, pace }: Situation,
): boolean =>
  isKnownKind(kind) &&
  endedAtMs === null &&
  goneSinceMs !== null &&
  nowMs - goneSinceMs >= pace.quietMs * quietFactor ** returns;

/**
 * Updates the announced alerts, recording since when each has been absent from `current`. If the channel no longer
 * covers a queue, that queue's alerts are dropped without being announced as over.
 */
const observe = (
  state: ChannelState,
  current: ReadonlyMap<string, Alert>,
  situation: Situation,
): AnnouncedAlert[] =>
  state.alerts.flatMap((alert) => {
    const { nowMs } = situation;
    if (!isCovered(alert, situation)) return [];
    if (alert.endedAtMs !== null) return nowMs - alert.endedAtMs < rememberedMs ? alert : [];
    if (!isKnownKind(alert.kind)) return alert;
    const { isActive = false, isLingering = false } = current.get(keyOf(alert)) ?? {};
    return { ...alert, goneSinceMs: isActive || isLingering ? null : (alert.goneSinceMs ?? nowMs) };
  });

/** Returns the alerts to announce as begun or ended, and the channel's new state. `news` is null if nothing is due. */
export const newsFor = (
  state: ChannelState,
  situation: Situation,
  maxAlerts: number = limits.alertsPerMessage,
): { readonly state: ChannelState; readonly news: News | null } => {
  const { nowMs, alerts, isSending, pace } = situation;
  const current = indexBy(alerts, keyOf);
  const known = indexBy(observe(state, current, situation), keyOf);
  const isUnannounced = (key: string): boolean => known.get(key)?.endedAtMs !== null;
  const postponed = new Set(state.postponed);
  const due = alerts.filter(
    (alert) => isUnannounced(keyOf(alert)) && isDue(alert, postponed) && isWanted(alert, situation),
  );
  const beginning = due.filter((alert) => !isSilenced(alert, situation)).slice(0, maxAlerts);
  const stateAfter = (lastMessageAtMs: number | null): ChannelState => {
    const left = due.map(keyOf).filter(isUnannounced).toSorted();
    return { lastMessageAtMs, alerts: [...known.values()], ...(left.length > 0 && { postponed: left }) };
  };
  const ending = [...known.values()]
    .filter((alert) => isOver(alert, situation))
    .slice(0, maxAlerts - beginning.length);
  const mustWait = isSending || nowMs - (state.lastMessageAtMs ?? -Infinity) < pace.gapMs;
  if (mustWait || beginning.length + ending.length === 0)
    return { state: stateAfter(state.lastMessageAtMs), news: null };

  const began = beginning.map(({ kind, queue, severity, problems }) => {
    const item = { kind, queue, severity, beganAtMs: nowMs };
    const returns = Math.min(mostReturns, (known.get(keyOf(item))?.returns ?? -1) + 1);
    known.set(keyOf(item), { ...item, returns, goneSinceMs: null, endedAtMs: null });
    return { ...item, problems };
  });
  const ended = ending.map((alert) => {
    const { kind, queue, severity, beganAtMs } = alert;
    known.set(keyOf(alert), { ...alert, endedAtMs: nowMs });
    return { kind, queue, severity, beganAtMs, problems: current.get(keyOf(alert))?.problems ?? [] };
  });
  return { state: stateAfter(nowMs), news: { began, ended } };
};
