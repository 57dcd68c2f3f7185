import { z } from 'zod';
import { limits } from './limits.js';
import { wholeNumberText } from './scalars.js';
import { timestampOut } from './time.js';

/** The query parameters that every list has: page size and cursor. */
export const paging = {
  limit: wholeNumberText('limit', 1, limits.listItems)
    .default(limits.defaultListItems)
    .describe(
      `The largest number of items in the page, from 1 to ${limits.listItems}. The default is ${limits.defaultListItems}.`,
    ),
  cursor: z.string().min(1).max(2_000).optional().describe('The `nextCursor` of the previous page.'),
};

/** One page of a list; `nextCursor` is null on the last. */
export const pageOf = <Item extends z.ZodType>(item: Item) =>
  z.object({ items: z.array(item), nextCursor: z.string().nullable() });
/** One page of a list; `nextCursor` is null on the last. */
export interface Page<Item> {
  readonly items: readonly Item[];
  readonly nextCursor: string | null;
}

/** A page of a list whose search can run out of time. */
export const searchedPageOf = <Item extends z.ZodType>(item: Item) =>
  pageOf(item).extend({
    lookedBackTo: timestampOut
      .optional()
      .describe(
        'About how far back in time Spool has searched. Present only if the search ran out of time for this page: continue it with `nextCursor`.',
      ),
  });
export interface SearchedPage<Item> extends Page<Item> {
  readonly lookedBackTo?: string | undefined;
}
