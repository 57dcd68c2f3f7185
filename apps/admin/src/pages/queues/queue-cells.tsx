/** The cells of the list of queues that show more than the queue itself has. */
import { formatCount, type HealthProblems } from '@spool/contracts';
import { createContext, use } from 'react';
import { useProblemsBeyond, useQueueActivity, type FirstActivity } from '../../api/monitoring.js';
import { DepthSparkline } from '../../features/statistics/statistics.js';
import { Count, Dash } from '../../ui/text/text.js';
import { PausedKeysBadge, type ReadOverrides } from './paused-keys-badge.js';
import { ProblemBadge } from './problem-badge.js';

interface Extras extends FirstActivity {
  /** The names of the rows, in their order. */
  readonly names: readonly string[];
  readonly problems?: HealthProblems | undefined;
  readonly overrides?: ReadOverrides | undefined;
}

/** What the page has read for all rows. New columns would mount the cells again, and so abort their own reads. */
export const QueueExtras = createContext<Extras>({ names: [] });

interface CellProps {
  readonly name: string;
}

/** Only the rows on the screen are rendered, so only their batches are read. A batch leaves each queue 8 problems. */
const batchSize = 25;

const useBatch = (name: string): string[] => {
  const { names } = use(QueueExtras);
  const start = Math.floor(names.indexOf(name) / batchSize) * batchSize;
  return names.slice(start, start + batchSize);
};

const useActivity = (name: string) => useQueueActivity({ name, batch: useBatch(name) }, use(QueueExtras));

export const ProblemsOfQueue = ({ name }: CellProps) => {
  const { data } = useProblemsBeyond(use(QueueExtras).problems, { queues: useBatch(name) });
  return <ProblemBadge problems={data?.items.filter(({ queue }) => queue === name) ?? []} />;
};

export const PausedKeysOfQueue = ({ name }: CellProps) => {
  const { overrides } = use(QueueExtras);
  return overrides !== undefined && <PausedKeysBadge queue={name} {...overrides} />;
};

export const Depths = ({ name }: CellProps) => {
  const { depths } = useActivity(name);
  return depths !== undefined && <DepthSparkline depths={depths} />;
};

export const WorkerCount = ({ name }: CellProps) => {
  const { presentWorkers } = useActivity(name);
  return presentWorkers === undefined ? <Dash /> : <Count count={presentWorkers} />;
};

const formatRate = (perSecond: number): string =>
  perSecond >= 100 ? formatCount(Math.round(perSecond)) : perSecond.toFixed(perSecond >= 10 ? 1 : 2);

export type RateName = 'enqueuedPerSecond' | 'finishedPerSecond';

export const Rate = ({ name, rateName }: CellProps & { readonly rateName: RateName }) => {
  const rate = useActivity(name)[rateName];
  if (rate === undefined) return <Dash />;
  return <span className={rate === 0 ? 'faint' : undefined}>{rate === 0 ? '0' : formatRate(rate)}</span>;
};
