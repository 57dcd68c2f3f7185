import { counted } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import type { Reasoned } from '../../api/client.js';
import { useEarlierDead, type EarlierDead } from '../../api/earlier-dead.js';
import { releaseEdits } from '../../ui/forms/unsaved-edits.js';
import { IsolatedText } from '../../ui/text/text.js';
import { TaskLink, ThreadLink } from '../addresses/links.js';
import { PartUnknown } from '../reads/query-result.js';
import '../../ui/page/notice.css';

const shownThreads = 3;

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
          {hasLinks && (
            <Link
              to="/dlq/plan"
              search={{ action: 'restart', thread: threadId, ...reason }}
              onClick={() => reason !== undefined && releaseEdits('dialog')}
            >
              Restart the whole thread in order
            </Link>
          )}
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

/** The warning for the restart of one task, if it applies. */
export const EarlierDeadNotice = ({
  id,
  reason,
}: { readonly id: string } & Pick<EarlierDeadWarningProps, 'reason'>) => {
  const { data, error } = useEarlierDead(id);
  if (data === undefined) return error !== null && <PartUnknown name="Earlier dead tasks" error={error} />;
  return data !== null && <EarlierDeadWarning earlier={data} reason={reason} />;
};
