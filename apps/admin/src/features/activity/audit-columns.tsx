import {
  type AuditActor,
  auditedTaskOf,
  type AuditEntry,
  auditTargetLabels,
  auditTargetName,
  describeActor,
} from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import type { CSSProperties, ReactNode } from 'react';
import { useKeyName } from '../../api/access.js';
import type { Column } from '../../ui/tables/columns.js';
import { Name } from '../../ui/text/name.js';
import { Dash, UntrustedText } from '../../ui/text/text.js';
import { RelativeTime } from '../../ui/time/time.js';
import { QueueLink, TaskLink } from '../addresses/links.js';
import { describeChange, diffStates } from './audit-text.js';

/** A name behind the word for its kind. The name is cut to the room that the word leaves. */
const Labelled = ({ label, children }: { readonly label: string; readonly children: ReactNode }) => (
  <span className="labelled-name" style={{ '--label-width': `${label.length}ch` } as CSSProperties}>
    {label}
    {children}
  </span>
);

const KeyName = ({ id, name }: { readonly id: string; readonly name: string }) => (
  <Name text={useKeyName(id, name)} isPlain />
);

/** The operator, API key or system that acted. */
export const Actor = ({ actor }: { readonly actor: Omit<AuditActor, 'id'> & Partial<AuditActor> }) => (
  <Labelled label={actor.type === 'api-key' ? 'key ' : ''}>
    {actor.type === 'api-key' && actor.id ? (
      <KeyName id={actor.id} name={actor.name} />
    ) : (
      <Name text={actor.type === 'api-key' ? actor.name : describeActor(actor)} isPlain />
    )}
  </Labelled>
);

export const OperationTarget = ({ id }: { readonly id: string }) => (
  <Link to="/operations/$operationId" params={{ operationId: id }}>
    operation <span className="untrusted">{id}</span>
  </Link>
);

/** The target of an action, as a link where it has a page. An operation on a single task is named by that task. */
export const Target = ({ entry }: { readonly entry: AuditEntry }) => {
  const { type, id } = entry.target;
  if (id === null) return auditTargetLabels[type];
  if (type === 'queue') return <QueueLink queue={id} />;
  if (type === 'task') return <TaskLink id={id} />;
  const taskId = auditedTaskOf(entry);
  if (taskId !== null)
    return (
      <span>
        task <TaskLink id={taskId} />
      </span>
    );
  if (type === 'operation') return <OperationTarget id={id} />;
  const name = auditTargetName(entry) ?? id;
  return (
    <Labelled label={`${auditTargetLabels[type]} `}>
      {type === 'api-key' ? <KeyName id={id} name={name} /> : <Name text={name} />}
    </Labelled>
  );
};

const Changes = ({ entry: { action, reason, before, after } }: { readonly entry: AuditEntry }) => {
  const changes = diffStates(before, after, action).map(describeChange);
  const text = (reason === null ? changes : [`“${reason}”`, ...changes]).join('; ');
  return text === '' ? <Dash /> : <UntrustedText text={text} />;
};

/** The columns of the audit log. */
export const auditColumns: readonly Column<AuditEntry>[] = [
  { name: 'Time', width: 114, cell: ({ at }) => <RelativeTime at={at} /> },
  { name: 'Actor', namesOf: ({ actor }) => [actor.name], cell: ({ actor }) => <Actor actor={actor} /> },
  { name: 'Action', width: 160, cell: ({ action }) => <span className="untrusted">{action}</span> },
  {
    name: 'Target',
    namesOf: (entry) => [auditTargetName(entry)],
    widthBesideName: 66,
    hasOwnLineOnPhone: true,
    idOf: (entry) => auditedTaskOf(entry) ?? /^\d{1,19}$/.exec(auditTargetName(entry) ?? '')?.[0] ?? null,
    widthBeforeId: 66,
    cell: (entry) => <Target entry={entry} />,
  },
  { name: 'Changes', wishedWidth: 480, showsOnPhone: false, cell: (entry) => <Changes entry={entry} /> },
];
