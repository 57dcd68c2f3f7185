import { Button, Group } from '@mantine/core';
import type { KeyOverride, OverrideTerms, QueueLimits } from '@spool/contracts';
import { useState } from 'react';
import { useOverrides } from '../../api/overrides.js';
import {
  LimitKeyAction,
  RemoveLimitsAction,
  ResumeKeyAction,
} from '../../features/overrides/override-actions.js';
import { describeKeyLimit, differsFromPerKey } from '../../features/overrides/override-text.js';
import { AuthoredText } from '../../features/reads/authored-text.js';
import { PartResult } from '../../features/reads/query-result.js';
import { TextFilter } from '../../ui/forms/filters.js';
import { Section } from '../../ui/page/page.js';
import { actionsColumn, type Column, timeColumn } from '../../ui/tables/columns.js';
import { DataTable } from '../../ui/tables/data-table.js';
import { Dash, IsolatedText } from '../../ui/text/text.js';
import { RelativeTime } from '../../ui/time/time.js';
import { keyColumn } from './backlog-section.js';

/** A key that is both paused and limited has two rows, because each part has its own reason and end. */
type Row = Omit<KeyOverride, 'pause'> & {
  readonly terms: OverrideTerms;
  readonly perKey: QueueLimits['perKey'];
};

const rowsOf = ({ pause, limits, ...key }: KeyOverride & Pick<Row, 'perKey'>): Row[] => [
  ...(pause === null ? [] : [{ ...key, limits: null, terms: pause }]),
  ...(limits === null ? [] : [{ ...key, limits, terms: limits }]),
];

const describeOverride = ({ limits, perKey }: Row): string => {
  if (limits === null) return 'Paused';
  const changesAtEnd = limits.until !== null && differsFromPerKey(limits, perKey);
  return `${describeKeyLimit(limits)}${changesAtEnd ? `, then ${describeKeyLimit(perKey)}` : ''}`;
};

const textCell = (text: string | null) =>
  text === null ? <Dash /> : <IsolatedText text={text} title={text} />;

const title = 'Paused and limited keys';

const columns: readonly Column<Row>[] = [
  keyColumn(),
  { name: 'Override', cell: (row) => textCell(describeOverride(row)) },
  { name: 'Reason', showsOnPhone: false, cell: ({ terms }) => textCell(terms.reason) },
  {
    name: 'Set by',
    width: 140,
    showsOnPhone: false,
    cell: ({ terms }) => <AuthoredText text={terms.setBy} title={terms.setBy} />,
  },
  timeColumn('Since', ({ terms }) => terms.since, { showsOnPhone: false }),
  timeColumn('Ends', ({ terms }) => terms.until, {
    showsOnPhone: false,
    cell: ({ terms }) =>
      terms.until === null ? <span className="faint">no end</span> : <RelativeTime at={terms.until} />,
  }),
  actionsColumn(176, ({ queue, limitKey, limits }) =>
    limits === null ? (
      <ResumeKeyAction queue={queue} limitKey={limitKey} />
    ) : (
      <>
        <LimitKeyAction label="Change" queue={queue} limitKey={limitKey} limits={limits} />
        <RemoveLimitsAction queue={queue} limitKey={limitKey} />
      </>
    ),
  ),
];

/** The overrides of a queue; nothing while it has none. */
export const OverridesSection = ({ queue, perKey }: Pick<Row, 'queue' | 'perKey'>) => {
  const [typed, setTyped] = useState<string>();
  // The spaces at the ends of a text count only if a key has them.
  const isExact = useOverrides({ queue, limitKey: typed }).data?.items[0]?.limitKey === typed;
  const limitKey = isExact ? typed : typed?.trim() || undefined;
  const [cursors, setCursors] = useState<readonly string[]>([]);
  const first = useOverrides({ queue });
  const query = useOverrides({ queue, limitKey, cursor: cursors.at(-1) });
  if (first.isPending || first.data?.items.length === 0) return null;
  const next = query.isPlaceholderData ? null : (query.data?.nextCursor ?? null);
  const isLong = (first.data?.nextCursor ?? null) !== null || typed !== undefined || cursors.length > 0;
  const find = (text: string | undefined) => {
    setTyped(text);
    setCursors([]);
  };
  return (
    <Section title={title}>
      {isLong && (
        <Group align="flex-end" gap="xs" mb="xs">
          <TextFilter label="Complete key" keepsSpaces value={typed} onChange={find} />
          <Button
            variant="default"
            disabled={cursors.length === 0}
            onClick={() => setCursors(cursors.slice(0, -1))}
          >
            Previous
          </Button>
          <Button
            variant="default"
            disabled={next === null}
            onClick={() => next !== null && setCursors([...cursors, next])}
          >
            Next
          </Button>
        </Group>
      )}
      <PartResult query={query} name="Overrides">
        {({ items }) =>
          items.length === 0 ? (
            <p className="faint section-text">No key matches.</p>
          ) : (
            <DataTable
              label={title}
              columns={columns}
              rows={items.flatMap((override) => rowsOf({ perKey, ...override }))}
              rowKey={(row) => `${row.limits === null} ${row.limitKey}`}
            />
          )
        }
      </PartResult>
    </Section>
  );
};
