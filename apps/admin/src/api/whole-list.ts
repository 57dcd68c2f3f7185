import type { CallOptions, SpoolClient } from '@spool/client';
import { limits, type Page } from '@spool/contracts';
import { client } from './client.js';

/** Reads one page of a list with the given client. */
export type ReadPage<Row> = (
  client: SpoolClient,
  page: { readonly limit: number; readonly cursor: string | undefined },
  options: CallOptions,
) => Promise<Page<Row>>;

/** One refused page would waste all pages before it, so this client waits for a busy or restarting service. */
const patientClient = client.child({ retry: { retries: 15, initialDelayMs: 250 }, timeoutMs: 120_000 });

/** Yields each page of a list. Only the cursor ends it, because a search can return a short or empty page. */
export async function* readWholeList<Row>(
  read: ReadPage<Row>,
  signal: AbortSignal,
): AsyncGenerator<readonly Row[], void, undefined> {
  let cursor: string | undefined;
  do {
    const { items, nextCursor } = await read(patientClient, { limit: limits.listItems, cursor }, { signal });
    yield items;
    cursor = nextCursor ?? undefined;
  } while (cursor !== undefined);
}
