/** Says what became of the tasks of a join that did not complete, alike in the console and the command line. */
import { counted } from './counts.js';
import type { Join } from './join.js';
import { limits } from './limits.js';
import type { Page } from './paging.js';

type KeptState = 'DEAD' | 'FORWARDED' | 'CANCELLED';

/** Tasks of a join that ended in the same way. */
export interface JoinEnding {
  /** The state in which a list finds them. Null for tasks that it does not find. */
  readonly state: KeptState | null;
  readonly text: string;
}

type ListTasks = (query: {
  readonly joinId: string;
  readonly state: KeptState;
  readonly limit: number;
}) => Promise<Page<unknown>>;

const wordOf = { DEAD: 'dead', FORWARDED: 'forwarded', CANCELLED: 'cancelled' } as const;

/**
 * A join's counts do not tell a dead task from a discarded one, or a cancelled task from a deleted one, so this lists
 * the tasks that still exist. `seesAll` says whether the caller may read every queue.
 */
export const readJoinEndings = async (
  { id, state: joinState, counts }: Join,
  list: ListTasks,
  seesAll: boolean,
): Promise<JoinEnding[]> => {
  const endingsOf = async (
    total: number,
    states: readonly KeptState[],
    gone: string,
  ): Promise<JoinEnding[]> => {
    if (total === 0) return [];
    const found = await Promise.all(
      states.map(async (state) => {
        const { items, nextCursor } = await list({ joinId: id, state, limit: limits.listItems });
        return { state, count: items.length, hasMore: nextCursor !== null };
      }),
    );
    const kept = found
      .filter(({ count, hasMore }) => count > 0 || hasMore)
      .map(({ state, count, hasMore }) => ({
        state,
        text: `${hasMore ? 'at least ' : ''}${counted(count, `${wordOf[state]} task`)}`,
      }));
    const rest = total - found.reduce((sum, { count }) => sum + count, 0);
    if (rest <= 0 || found.some(({ hasMore }) => hasMore)) return kept;
    const hidden = seesAll ? '' : `, or ${rest === 1 ? 'is' : 'are'} in a queue that you cannot read`;
    return [
      ...kept,
      { state: null, text: `${counted(rest, 'task')} ${rest === 1 ? 'was' : 'were'} ${gone}${hidden}` },
    ];
  };
  // The counts of a closed join stay as they are when its tasks change.
  const [died, removed] =
    joinState === 'open'
      ? ['discarded', 'deleted']
      : ['discarded, or restarted or deleted since', 'deleted, or restored since'];
  const endings = await Promise.all([
    endingsOf(counts.dead, ['DEAD', 'FORWARDED'], died),
    endingsOf(counts.removed, ['CANCELLED'], removed),
  ]);
  return endings.flat();
};
