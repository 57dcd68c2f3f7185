import { counted, describeRanPast, type OperationPreview } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import type { Reasoned } from '../../api/client.js';
import type { EarlierDead } from '../../api/earlier-dead.js';
import { useFreshPreview } from '../../api/operations.js';
import { useNamedQueues } from '../../api/queue-names.js';
import type { ThreadKey } from '../../api/threads.js';
import { releaseEdits } from '../../ui/forms/unsaved-edits.js';
import { IsolatedText, visibleNode } from '../../ui/text/text.js';
import { TaskLink, ThreadLink } from '../addresses/links.js';
import { PartUnknown } from '../reads/query-result.js';
import '../../ui/page/notice.css';

const shownThreads = 3;

/** A queue with its own threads can have a thread of the same id as another queue, so its plan names the queue. */
const WholeThreadLink = ({
  threadId,
  queue,
  reason,
}: ThreadKey & Pick<EarlierDeadWarningProps, 'reason'>) => {
  const { threadScope } = useNamedQueues().data?.items.find(({ name }) => name === queue) ?? {};
  return (
    <Link
      to="/dlq/plan"
      search={{
        action: 'restart',
        thread: threadId,
        queue: threadScope === 'queue' ? queue : undefined,
        ...reason,
      }}
      onClick={() => reason !== undefined && releaseEdits('dialog')}
    >
      Restart the whole thread in order
    </Link>
  );
};

interface EarlierDeadWarningProps {
  readonly earlier: EarlierDead;
  /** Whether each thread links to the plan of its whole restart; true by default. */
  readonly hasLinks?: boolean;
  readonly isRetry?: boolean;
  /** The reason of a dialog that has no other field. The links take it along, so they discard nothing. */
  readonly reason?: Reasoned | undefined;
}

/** Warns that a restart or a retry would run tasks before earlier ones of their threads. */
export const EarlierDeadWarning = ({
  earlier: { threadCount, sample },
  hasLinks = true,
  isRetry = false,
  reason,
}: EarlierDeadWarningProps) => (
  <section className="hold-notice" aria-label="Earlier dead tasks">
    <div>
      <p>
        <strong>
          An earlier task stays dead in {counted(threadCount, 'thread')}, so this{' '}
          {isRetry ? 'retry' : 'restart'} changes the order.
        </strong>
        {isRetry &&
          ' To keep the order, pause the queue, restart its dead tasks, retry the failed tasks, and then resume the queue.'}
      </p>
      {sample.slice(0, shownThreads).map(({ id, queue, type, threadId }) => (
        <p key={id}>
          Task <TaskLink id={id} />
          {type !== undefined && (
            <>
              {' '}
              (<IsolatedText text={type} />)
            </>
          )}{' '}
          ran earlier in thread <ThreadLink threadId={threadId} queue={queue} />.{' '}
          {hasLinks && <WholeThreadLink threadId={threadId} queue={queue} reason={reason} />}
        </p>
      ))}
      {threadCount > shownThreads && (
        <p>
          The same is true of {counted(threadCount - shownThreads, 'more thread')}.
          {hasLinks && !isRetry && ' Widen the filter to include their tasks.'}
        </p>
      )}
    </div>
  </section>
);

/** Warns that restarted tasks would run after later tasks of their threads. */
export const LaterTasksWarning = ({ preview }: { readonly preview: OperationPreview }) => {
  const warning = describeRanPast(preview);
  return (
    warning !== null && (
      <section className="hold-notice" aria-label="Later tasks">
        <p>{visibleNode(warning)}</p>
      </section>
    )
  );
};

/** The warnings that the restart of one task changes the order of its thread. */
export const RestartOrderNotice = ({
  id,
  reason,
}: { readonly id: string } & Pick<EarlierDeadWarningProps, 'reason'>) => {
  const { data, error } = useFreshPreview({ action: 'restart', filter: { ids: [id] } });
  if (data === undefined) return error !== null && <PartUnknown name="Earlier dead tasks" error={error} />;
  return (
    <>
      {data.earlierDead !== undefined && <EarlierDeadWarning earlier={data.earlierDead} reason={reason} />}
      <LaterTasksWarning preview={data} />
    </>
  );
};
