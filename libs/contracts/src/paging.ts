import { z } from 'zod';
import { limits } from './limits.js';
import { wholeNumberText } from './scalars.js';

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
