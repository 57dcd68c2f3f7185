import { Button } from '@mantine/core';
import { type ChainStep, counted, formatCount } from '@spool/contracts';
import { useMemo, useState } from 'react';
import { useChain } from '../../api/tasks.js';
import { Section } from '../../ui/page/page.js';
import { nameColumn, typeColumnOf, type Column } from '../../ui/tables/columns.js';
import { DataTable } from '../../ui/tables/data-table.js';
import { Dash, UntrustedText } from '../../ui/text/text.js';
import { useColumnsWithKey } from '../addresses/limit-key-column.js';
import { QueueLink, TaskLink } from '../addresses/links.js';
import { PartResult } from '../reads/query-result.js';
import { BriefTaskBadge, taskStatusLabel } from '../tasks/task-status.js';
import { foldChain, foldedSteps, openSteps } from './chain-steps.js';

interface ChainProps {
  readonly id: string;
}

const predicates: Readonly<Record<string, string>> = { expired: 'has expired', backoff: 'is in backoff' };

/** Names the step at which the chain of a task stands. */
export const ChainSummary = ({ id }: ChainProps) => {
  const [first, ...others] = openSteps(useChain(id).data?.steps ?? []).filter((step) => step.id !== id);
  if (first?.task === undefined) return null;
  const { type, queue } = first.task;
  const status = taskStatusLabel(first.task);
  return (
    <>
      {' '}
      In its chain, task <TaskLink id={first.id} /> (
      {type !== null && (
        <>
          <UntrustedText text={type} />{' '}
        </>
      )}
      in <bdi>{queue}</bdi>) {predicates[status] ?? `is ${status}`}
      {others.length > 0 &&
        `, and ${counted(others.length, 'other task')} ${others.length === 1 ? 'has' : 'have'} not completed`}
      .
    </>
  );
};

const columnsOf = (ownId: string): Column<ChainStep>[] => [
  {
    name: 'Task',
    width: 84,
    idOf: ({ id }) => id,
    cell: ({ id }) =>
      id === ownId ? (
        <strong className="untrusted" aria-current="step">
          {id}
        </strong>
      ) : (
        <TaskLink id={id} />
      ),
  },
  typeColumnOf(({ task }) => task?.type, { hasOwnLineOnPhone: true }),
  nameColumn('Queue', ({ task }) => task?.queue, {
    cell: ({ task }) => <QueueLink queue={task?.queue ?? null} />,
  }),
  {
    name: 'State',
    width: 116,
    cell: ({ task }) =>
      task === undefined ? <span className="faint">unknown</span> : <BriefTaskBadge task={task} />,
  },
  {
    name: 'Origin',
    showsOnPhone: false,
    idOf: ({ origin }) => origin?.id,
    widthBeforeId: 90,
    cell: ({ origin }) => (origin === undefined ? <Dash /> : `${origin.kind} of ${origin.id}`),
  },
];

const limitKeyOfStep = ({ task }: ChainStep) => task?.limitKey;

const ChainGaps = ({ steps }: { readonly steps: readonly ChainStep[] }) => {
  const cut = steps.filter(({ continues }) => continues === true);
  const [first, last] = [cut[0], cut.slice(1).at(-1)];
  return (
    <>
      {steps.some(({ task }) => task === undefined) && (
        <p className="faint">
          An unknown task is no longer stored, or is in a queue that you may not read. The chain may go on
          beyond it.
        </p>
      )}
      {first !== undefined && (
        <p className="faint">
          The chain is too large to show at once. It goes on at{' '}
          {cut.length > 2 && `${counted(cut.length, 'task')}, among them `}task <TaskLink id={first.id} />
          {last !== undefined && (
            <>
              {' '}
              and task <TaskLink id={last.id} />
            </>
          )}
          .
        </p>
      )}
    </>
  );
};

/** The tasks before and after a task. A long chain starts folded. */
export const ChainSection = ({ id }: ChainProps) => {
  const [showsAll, setShowsAll] = useState(false);
  const query = useChain(id);
  const count = query.data?.steps.length ?? 0;
  const columns = useColumnsWithKey(
    useMemo(() => columnsOf(id), [id]),
    query.data?.steps ?? [],
    limitKeyOfStep,
  );
  return (
    <Section
      title="Chain"
      aside={
        count > foldedSteps && (
          <Button variant="subtle" size="compact-xs" onClick={() => setShowsAll(!showsAll)}>
            {showsAll ? 'Show fewer' : `Show all ${formatCount(count)}`}
          </Button>
        )
      }
    >
      <PartResult name="Chain" query={query}>
        {({ steps }) => (
          <>
            <DataTable
              label="Steps"
              columns={columns}
              rows={showsAll ? steps : foldChain(steps, id)}
              rowKey={(step) => step.id}
            />
            <ChainGaps steps={steps} />
          </>
        )}
      </PartResult>
    </Section>
  );
};
