import { Group } from '@mantine/core';
import { formatFilterPart, type TaskSummary, type ThreadMember } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import type { KeyboardEventHandler } from 'react';
import { shortenId } from '../../ui/format.js';
import type { Column } from '../../ui/tables/columns.js';
import { Name } from '../../ui/text/name.js';
import { Dash, IsolatedText, UntrustedText } from '../../ui/text/text.js';
import { QueueName } from './queue-name.js';

interface TaskLinkProps {
  readonly id: string | null;
  /** Whether a long id shows only its end, because other ids stand beside it. */
  readonly isShort?: boolean;
}

/** A link to a task; a dash for none. */
export const TaskLink = ({ id, isShort = false }: TaskLinkProps) =>
  id === null ? (
    <Dash />
  ) : (
    <Link to="/tasks/$taskId" params={{ taskId: id }} className="untrusted" title={isShort ? id : undefined}>
      {isShort ? shortenId(id) : id}
    </Link>
  );

/** A column of links to tasks. */
export const taskColumn = <Row,>(
  name: string,
  idOf: (row: Row) => string | null,
  options: Partial<Column<Row>> = {},
): Column<Row> => ({ name, width: 92, idOf, cell: (row) => <TaskLink id={idOf(row)} />, ...options });

export const JoinLink = ({ id }: { readonly id: string }) => (
  <Link to="/joins/$joinId" params={{ joinId: id }} className="untrusted">
    {id}
  </Link>
);

interface ThreadLinkProps {
  readonly threadId: string | null;
  /** A queue of the thread's members: it identifies the thread when threads are scoped to queues. */
  readonly queue?: string | null;
  readonly onKeyDown?: KeyboardEventHandler<HTMLElement>;
}

/** A link to a thread; a dash for none. */
export const ThreadLink = ({ threadId, queue = null, onKeyDown }: ThreadLinkProps) =>
  threadId === null ? (
    <Dash />
  ) : (
    <Link
      to="/threads/line"
      search={{ threadId, queue: queue ?? undefined }}
      aria-label={threadId}
      onKeyDown={onKeyDown}
    >
      <Name text={threadId} />
    </Link>
  );

interface ThreadRow {
  readonly threadId: string | null;
  readonly queue: string | null;
}

/** A column of threads. */
export const threadColumn = <Row extends ThreadRow>(options: Partial<Column<Row>> = {}): Column<Row> => ({
  name: 'Thread',
  namesOf: ({ threadId }) => [threadId],
  cell: ({ threadId, queue }) => <ThreadLink threadId={threadId} queue={queue} />,
  ...options,
});

/** A column of threads whose `queue` is their scope. It names that queue, because two queues can use one thread id. */
export const scopedThreadColumn = <Row extends ThreadRow>(options: Partial<Column<Row>> = {}): Column<Row> =>
  threadColumn({
    widthBesideName: 120,
    cell: ({ threadId, queue }) => (
      <span className="member">
        <ThreadLink threadId={threadId} queue={queue} />
        {queue !== null && <IsolatedText className="faint" title={queue} text={`in ${queue}`} />}
      </span>
    ),
    ...options,
  });

/** A link to a queue; a dash for none. */
export const QueueLink = ({ queue }: { readonly queue: string | null }) =>
  queue === null ? (
    <Dash />
  ) : (
    <Link to="/queues/$queue" params={{ queue }}>
      <QueueName queue={queue} />
    </Link>
  );

/** A column of queues. By default a phone does not show it. */
export const queueColumn = <Row extends { readonly queue: string | null }>(
  options: Partial<Column<Row>> = {},
): Column<Row> => ({
  name: 'Queue',
  namesOf: ({ queue }) => [queue],
  showsOnPhone: false,
  cell: ({ queue }) => <QueueLink queue={queue} />,
  ...options,
});

/** A link to the rows of a limit key in all queues; a dash for none. */
export const LimitKeyLink = ({ limitKey }: { readonly limitKey: string | undefined }) =>
  limitKey === undefined ? (
    <Dash />
  ) : (
    <Link to="/limit-keys" search={{ key: limitKey }} aria-label={limitKey}>
      <Name text={limitKey} />
    </Link>
  );

/** Links from tags to all their tasks. */
export const TagLinks = ({ tags }: { readonly tags: readonly string[] }) => (
  <Group gap="xs">
    {tags.map((tag) => (
      <Link
        key={tag}
        to="/tasks"
        search={{ q: formatFilterPart({ key: 'tag', value: tag }) }}
        aria-label={tag}
      >
        <UntrustedText text={tag} />
      </Link>
    ))}
  </Group>
);

/** Returns the task of a member; null when it is in a queue that the operator may not read. */
export const visibleTask = (member: ThreadMember): TaskSummary | null => ('hidden' in member ? null : member);

/** Replaces a task in a queue that the operator may not read. */
export const HiddenTask = () => (
  <span className="faint" title="In a queue that you may not read">
    hidden
  </span>
);
