import type { ReactNode } from 'react';

/** A cell with the queue of its row as a second line, in a table that is too narrow for the queue's column. */
export const WithQueue = ({ queue, children }: { readonly queue: string; readonly children: ReactNode }) => (
  <div className="with-queue">
    {children}
    <div className="queue-line faint">in {queue}</div>
  </div>
);
