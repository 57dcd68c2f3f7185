import { describe, expect, it } from '@jest/globals';
import { formatCurl } from './task-curl.js';

describe('The call that enqueues a task again', () => {
  it('quotes every text for the shell', () => {
    const task = { queue: 'orders', payload: { name: "O'Neil $HOME `id`" }, type: null, threadId: 'a' };
    expect(formatCurl(task, 'https://spool.test').split('\n')).toEqual([
      "curl -X POST 'https://spool.test/v1/queues/orders/tasks' \\",
      `  -H "Authorization: Bearer $SPOOL_API_KEY" -H 'Content-Type: application/json' \\`,
      '  -d \'{"payload":{"name":"O\'\\\'\'Neil $HOME `id`"},"threadId":"a"}\'',
    ]);
  });
});
