import { describePending, type PendingOperation } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { useOperation } from '../../api/operations.js';
import { IsolatedText } from '../../ui/text/text.js';
import '../../ui/page/notice.css';

interface PendingProps {
  /** The sentence up to the operation, such as "This task waits for its turn in". */
  readonly lead: string;
  readonly operations: readonly PendingOperation[] | undefined;
}

const PendingSentence = ({
  lead,
  operation,
}: {
  readonly lead: string;
  readonly operation: PendingOperation;
}) => {
  const { data } = useOperation(operation.id);
  return (
    <p>
      {lead}{' '}
      <Link to="/operations/$operationId" params={{ operationId: operation.id }}>
        <IsolatedText text={describePending(operation)} />
      </Link>
      .
      {data?.state === 'paused' &&
        ' That operation is paused. Open it to go on, or to cancel it and free its tasks.'}
    </p>
  );
};

/** Names the operations that have taken dead tasks, and their owners. */
export const PendingNotice = ({ lead, operations }: PendingProps) =>
  operations !== undefined && (
    <section className="hold-notice" aria-label="Other operations">
      <div>
        {operations.map((operation) =>
          operation.hidden === true ? (
            <p key="hidden">
              {lead} {describePending(operation)}. Ask an administrator about it.
            </p>
          ) : (
            <PendingSentence key={operation.id} lead={lead} operation={operation} />
          ),
        )}
      </div>
    </section>
  );
