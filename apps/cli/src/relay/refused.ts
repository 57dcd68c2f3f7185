import type { RefusedTask } from '@spool/client/outbox';
import { printList, type PagingOptions } from '../arguments.js';
import type { CommandContext } from '../context.js';
import { CommandError, exitCodes, usageError } from '../errors.js';
import type { Column, ConfirmOptions } from '../terminal.js';
import { withOutbox, type OutboxPlace } from './outbox.js';

const shown = ({ id, queue, threadId = null, refusal, text = null }: RefusedTask) => ({
  id,
  queue,
  threadId,
  refusal,
  text,
});

const columns: readonly Column<ReturnType<typeof shown>>[] = [
  { title: 'ID', value: ({ id }) => id, align: 'right' },
  { title: 'QUEUE', value: ({ queue }) => queue },
  { title: 'THREAD', value: ({ threadId }) => threadId },
  { title: 'REFUSAL', value: ({ refusal }) => refusal },
];

const rowIdOf = (text: string): bigint => {
  if (/^-?\d{1,19}$/.test(text)) return BigInt(text);
  throw usageError(`"${text}" is not the id of a row: spool relay refused lists them.`);
};

/** `spool relay refused` */
export const listRefused = (context: CommandContext, options: OutboxPlace & PagingOptions): Promise<void> =>
  withOutbox(options, context, (outbox) =>
    printList(context, columns, options, async ({ limit, cursor }) => {
      const rows = await outbox.refused(cursor === undefined ? {} : { afterId: String(rowIdOf(cursor)) });
      const items = rows.slice(0, limit).map(shown);
      const afterId = items.at(-1)?.id;
      const hasMore =
        afterId !== undefined && (rows.length > limit || (await outbox.refused({ afterId })).length > 0);
      return { items, nextCursor: hasMore ? afterId : null };
    }),
  );

/** `spool relay discard` */
export const discardRefused = (
  context: CommandContext,
  given: string,
  options: OutboxPlace & ConfirmOptions,
): Promise<void> =>
  withOutbox(options, context, async (outbox) => {
    const id = rowIdOf(given);
    const [row] = await outbox.refused({ afterId: String(id - 1n) });
    if (row?.id !== String(id))
      throw new CommandError(
        `There is no refused row ${id}: spool relay refused lists them.`,
        exitCodes.refused,
      );
    await context.output.confirm(`Delete row ${id}, so that its task is never enqueued?`, options);
    await outbox.discard(row.id);
    await context.output.result({ discarded: true, ...shown(row) }, `Row ${id} is discarded.`);
  });
