/**
 * What the canary of a restart would try. An error group belongs to one queue, so one error can form many groups.
 *
 * Each error has its own canary in each queue. With more than 1,000 of them, the restart has a single canary. An empty
 * field means no canary.
 */
import { counted, formatCount, limits, type OperationPreview } from '@spool/contracts';
import { parseWholeNumber } from '../../ui/format.js';

type Previewed = Pick<OperationPreview, 'eligible' | 'queues' | 'groups' | 'groupCount'>;

export const countErrors = ({ groups = [], groupCount }: Previewed): number => groupCount ?? groups.length;

/** The service refuses a canary for each of too many errors. The restart then has one canary for all its tasks. */
export const hasCanaryPerError = (preview: Previewed): boolean =>
  countErrors(preview) <= limits.operationGroups;

/** The most tasks that canaries of a size try at first. The sizes of the unlisted groups are unknown. */
const maxTriedOf = (preview: Previewed, size: number): number => {
  const { groups = [], eligible } = preview;
  const untried = groups.reduce((sum, group) => sum + Math.max(0, group.count - size), 0);
  return Math.min(eligible - untried, countErrors(preview) * size);
};

/** The options are folded, so the text beside the button says what the canary does. */
export const describeCanary = (canary: string, preview: Previewed): string => {
  const size = parseWholeNumber(canary) ?? 0;
  if (size <= 0) return 'Spool uses no canary.';
  const tries = `Spool first tries ${counted(size, 'task')}`;
  if (!hasCanaryPerError(preview))
    return `${tries} in all, because over ${formatCount(limits.operationGroups)} errors are too many for a canary each.`;
  const inAll = `up to ${formatCount(maxTriedOf(preview, size))} in all`;
  if (preview.queues.length > 1) return `${tries} of each error in each queue, ${inAll}.`;
  return countErrors(preview) < limits.filterValues
    ? `${tries} of each error.`
    : `${tries} of each error, ${inAll}.`;
};
