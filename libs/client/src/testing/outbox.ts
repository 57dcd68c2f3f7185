import { parseKeepingPayloads } from '../json-text.js';
import { Outbox } from '../outbox/outbox.js';
import type { OutboxStatus } from '../outbox/table.js';
import type { SpoolClient } from '../spool-client.js';
import type { NewTask } from '../tasks.js';

/** An outbox without a database. It sends each row instead of storing it, so its table is always empty. */
export class MemoryOutbox extends Outbox<object> {
  protected override readonly isRelayed = false;

  constructor(client: SpoolClient) {
    super({
      dialect: 'mysql',
      read: () => Promise.resolve([]),
      // An INSERT has three values for each row. Other statements are ignored, because they come without values.
      write: async (_statement, values) => {
        for (let start = 0; start < values.length; start += 3) {
          const [queue, _threadId, text] = values.slice(start, start + 3);
          if (typeof queue === 'string' && typeof text === 'string')
            await client.tasks.enqueue(queue, parseKeepingPayloads(text) as NewTask);
        }
      },
    });
  }

  override status(): Promise<OutboxStatus> {
    return Promise.resolve({ pending: 0, refused: 0, oldestAgeMs: 0 });
  }
}
