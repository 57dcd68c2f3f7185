import { createContext, use, useMemo, type ReactNode } from 'react';
import { maxQueues, useQueueNames } from '../../api/queues.js';
import { Name } from '../../ui/text/name.js';
import { cutAmong, type CutName } from '../../ui/text/short-names.js';

/** Undefined while the console does not know every queue. A name then has only the neighbours of its list. */
const AllQueues = createContext<CutName | undefined>(undefined);

/** Makes all queues that the operator may see each other's neighbours, so that each page cuts a name in the same way. */
export const AmongQueues = ({ children }: { readonly children: ReactNode }) => {
  const names = useQueueNames();
  // The list is read again whenever a count changes, but its names rarely change.
  const joined = names.length < maxQueues ? names.join(' ') : '';
  const cutName = useMemo(() => (joined === '' ? undefined : cutAmong(joined.split(' '))), [joined]);
  return <AllQueues value={cutName}>{children}</AllQueues>;
};

export const QueueName = ({ queue }: { readonly queue: string }) => (
  <Name text={queue} isPlain among={use(AllQueues)} />
);

/** The queue of a row, in a quiet line of its own. */
export const InQueue = ({ queue }: { readonly queue: string }) => (
  <span className="phrase faint in-queue">
    in <QueueName queue={queue} />
  </span>
);
