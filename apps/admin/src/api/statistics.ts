import { useQuery } from '@tanstack/react-query';
import { isoTime } from '../ui/format.js';
import { serverNowMs } from '../ui/time/clock.js';
import { client } from './client.js';
import { isUnreachable, pollIntervalMs } from './live/live-updates.js';

/** The time that statistics cover, in milliseconds: up to now, or between two times. */
export type StatisticsSpan =
  | { readonly kind: 'latest'; readonly spanMs: number; readonly stepMs: number }
  | { readonly kind: 'fixed'; readonly fromMs: number; readonly toMs: number };

const queryOf = (span: StatisticsSpan) =>
  span.kind === 'fixed'
    ? { from: isoTime(span.fromMs), to: isoTime(span.toMs) }
    : { from: isoTime(serverNowMs() - span.spanMs), step: `${span.stepMs / 1_000}s` };

/** Time passes without an event, and other replicas write their counts up to five seconds late. */
const pollsPerStep = 6;
const refreshesPerStep = 30;

/** Rates, latencies and depths over time, of one queue or of all. */
export const useStatistics = (span: StatisticsSpan, queue?: string) =>
  useQuery({
    queryKey: ['statistics', queue, span],
    queryFn: ({ signal }) => client.statistics.get({ queue, ...queryOf(span) }, { signal }),
    refetchInterval: ({ state }) => {
      if (isUnreachable(state.error)) return pollIntervalMs;
      return span.kind === 'latest' && span.stepMs / pollsPerStep;
    },
    // The totals stand below live counts, and must not contradict them.
    meta:
      span.kind === 'latest'
        ? {
            changes: ['tasks', 'dead-tasks'],
            minIntervalMs: span.stepMs / refreshesPerStep,
            ...(queue === undefined ? {} : { queue }),
          }
        : { isLive: false },
  });
