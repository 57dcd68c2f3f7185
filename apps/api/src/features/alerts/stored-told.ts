/** The stored form of what a channel was told. */
import type { HealthProblemKind } from '@spool/contracts';
import type { StoredTold } from '../../store/alerts/alert-channels.js';
import { nothingTold, type Told } from './news.js';

/** A replica of 0.3.0 never finds these problems. If it read their alerts, it would announce that they are over. */
const newer = new Set<HealthProblemKind>(['full-queue', 'failing-worker', 'expired-tasks']);

export const parseTold = (stored: StoredTold): Told => {
  const told = stored.told === null ? nothingTold : (JSON.parse(stored.told) as Told);
  return { ...told, alerts: [...told.alerts, ...(JSON.parse(stored.newerKinds ?? '[]') as Told['alerts'])] };
};

export const formatTold = (told: Told): StoredTold => ({
  told: JSON.stringify({ ...told, alerts: told.alerts.filter(({ kind }) => !newer.has(kind)) }),
  newerKinds: JSON.stringify(told.alerts.filter(({ kind }) => newer.has(kind))),
});
