import { readRows } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import type { TestSpool } from '@spool/test-bed/support/spool.js';

const selectTurns = `
  SELECT b.turns, NOW(3) AS now FROM rate_buckets b JOIN queues q ON q.id = b.queue_id
  WHERE q.name = ? AND b.limit_key = ''`;

/** The notes by which waiting workers ask for their turn in a queue (L9). */
export const readNotes = async (spool: TestSpool, queue: string): Promise<{ untilMs: number }[]> => {
  const [row] = await readRows(spool, selectTurns, [queue]);
  return JSON.parse(row.turns).notes.filter(({ untilMs }) => untilMs > row.now.getTime());
};

export const untilNotes = (spool: TestSpool, queue: string, count = 1) =>
  until(`${count} notes`, async () => (await readNotes(spool, queue)).length === count);
