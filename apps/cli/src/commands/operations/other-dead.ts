/** Names the dead tasks that a restart did not cover. Restarting them is left to the operator. */
import {
  describeOtherDead,
  describePending,
  describeUnoffered,
  limits,
  type OperationDetail,
  type OperationPreview,
  type PreviewedGroup,
} from '@spool/contracts';
import type { CommandContext } from '../../context.js';
import { describeGroup } from './operation-groups.js';
import { ifReadable } from './side-effects.js';

const groupIds = (groups: readonly Pick<PreviewedGroup, 'group'>[]): string =>
  groups.map(({ group }) => group).join(',');

const offer = 'To preview and confirm a restart by these errors: spool dead restart --group';

/** The offer keeps to the customer of the restart. A key can be any text, so it is quoted for a shell. */
const keyOption = ({ filter: { limitKey } }: OperationDetail): string =>
  limitKey === undefined ? '' : ` --limit-key='${limitKey.replaceAll("'", `'\\''`)}'`;

export const noteOtherDead = ({ output }: CommandContext, operation: OperationDetail): void => {
  const unoffered = describeUnoffered(operation);
  if (unoffered !== null) output.note(unoffered);
  const { otherDead } = operation;
  if (unoffered !== null)
    for (const other of otherDead?.pendingIn ?? []) output.note(`See ${describePending(other)}.`);
  if (otherDead === undefined || otherDead.count === 0) return;
  const { groups, count, heldThreads, oldestDiedAt, isLowerBound } = otherDead;
  output.note(describeOtherDead(otherDead));
  if (groups.length === 0) return;
  for (const group of groups) output.note(`  ${isLowerBound ? 'at least ' : ''}${describeGroup(group)}`);
  const from = isLowerBound ? operation.filter.from : oldestDiedAt;
  output.note(
    `${offer} ${groupIds(groups)}${keyOption(operation)}${from ? ` --from ${from}` : ''}${heldThreads === count ? ' --holds-thread' : ''}`,
  );
};

/** A restart by ids has no operation, so the errors of its preview say which tasks are similar. */
export const noteDeadOfErrors = async (
  { client, output }: CommandContext,
  { groups = [] }: OperationPreview,
): Promise<void> => {
  if (output.isJson || groups.length === 0) return;
  const filter = groups.length === 1 ? { group: groupIds(groups) } : { groups: groupIds(groups) };
  const page = await ifReadable(client.deadTasks.list({ ...filter, limit: limits.listItems }));
  if (page === null || page.items.length === 0) return;
  const heldThreads = page.items.filter(({ holds }) => holds !== undefined).length;
  output.note(
    describeOtherDead({ count: page.items.length, heldThreads, isLowerBound: page.nextCursor !== null }),
  );
  output.note(`${offer} ${groupIds(groups)}`);
};
