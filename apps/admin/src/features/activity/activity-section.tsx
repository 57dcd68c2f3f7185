import { Button } from '@mantine/core';
import { type AuditEntry, describeActor, limits, type Page } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { Fragment, useState } from 'react';
import { useActivity } from '../../api/access.js';
import { Section } from '../../ui/page/page.js';
import { IsolatedText } from '../../ui/text/text.js';
import { RelativeTime } from '../../ui/time/time.js';
import { QueueLink, ThreadLink } from '../addresses/links.js';
import { useMayOpen } from '../addresses/page-access.js';
import { PartResult } from '../reads/query-result.js';
import { detailOf, phraseOf } from './activity-text.js';
import { OperationTarget, Target } from './audit-columns.js';
import './activity-section.css';

interface EntryProps {
  readonly entry: AuditEntry;
}

const LinkedTarget = ({ entry }: EntryProps) => {
  const { action, target, queue } = entry;
  if (target.id === null) return <Target entry={entry} />;
  if (target.type === 'operation') return <OperationTarget id={target.id} />;
  if (action === 'queue.delete') return <IsolatedText text={target.id} />;
  if (target.type === 'thread')
    return (
      <>
        thread <ThreadLink threadId={target.id} queue={queue} />
      </>
    );
  if (target.type === 'schedule' && action !== 'schedule.delete')
    return (
      <>
        schedule{' '}
        <Link to="/schedules/$schedule" params={{ schedule: target.id }}>
          {target.id}
        </Link>
      </>
    );
  return <Target entry={entry} />;
};

const Sentence = ({ entry, namesQueue }: EntryProps & { readonly namesQueue: boolean }) => {
  const { actor, queue } = entry;
  const detail = detailOf(entry);
  const limitKey = entry.after?.['limitKey'];
  const partOf = (part: string) => {
    if (part === '{target}') return <LinkedTarget entry={entry} />;
    if (part === '{task}') return <Target entry={entry} />;
    if (part === '{key}') return <IsolatedText text={typeof limitKey === 'string' ? limitKey : ''} />;
    return part === '{queue}' ? <QueueLink queue={queue} /> : part;
  };
  return (
    <span>
      <strong>
        <IsolatedText text={describeActor(actor)} />
      </strong>{' '}
      {phraseOf(entry, namesQueue)
        .split(/({target}|{queue}|{key}|{task})/)
        .map((part, index) => (
          <Fragment key={index}>{partOf(part)}</Fragment>
        ))}
      . {detail !== null && <IsolatedText className="faint" text={detail} />}
    </span>
  );
};

const Entries = ({ page, namesQueue }: { readonly page: Page<AuditEntry>; readonly namesQueue: boolean }) =>
  page.items.length === 0 ? (
    <p className="faint section-text">No recent change is recorded.</p>
  ) : (
    <ol className="activity">
      {page.items.map((entry) => (
        <li key={entry.id}>
          <Sentence entry={entry} namesQueue={namesQueue} />
          <RelativeTime at={entry.at} />
        </li>
      ))}
    </ol>
  );

/** The number of entries that the page of a queue shows at first. */
export const initialActivity = 6;

const growth = 4;

interface ActivityListProps {
  /** The queue of the changes; all that the operator covers by default. */
  readonly queue?: string;
  readonly initialCount: number;
}

/** What people and programs did, newest first. */
export const ActivityList = ({ queue, initialCount }: ActivityListProps) => {
  const [limit, setLimit] = useState(initialCount);
  return (
    <PartResult query={useActivity(limit, queue)} name="Activity">
      {(page) => (
        <>
          <Entries page={page} namesQueue={queue === undefined} />
          {page.nextCursor !== null && page.items.length === limit && limit < limits.listItems && (
            <Button
              variant="subtle"
              size="compact-xs"
              onClick={() => setLimit(Math.min(limits.listItems, limit * growth))}
            >
              Earlier changes
            </Button>
          )}
        </>
      )}
    </PartResult>
  );
};

/** Leads an administrator to the audit log. */
const AuditLink = () => useMayOpen()('/audit') && <Link to="/audit">Audit log</Link>;

/** What people and programs did to one queue. */
export const ActivitySection = ({ queue }: { readonly queue: string }) => (
  <Section title="Activity" aside={<AuditLink />}>
    <ActivityList queue={queue} initialCount={initialActivity} />
  </Section>
);
