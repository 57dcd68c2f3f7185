import { Group } from '@mantine/core';
import { counted, formatCount } from '@spool/contracts';
import type { UseQueryResult } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { FirstKeys } from '../../api/limit-keys.js';
import { CountedAt, KeyTable, LowerBounds } from '../../features/limit-keys/key-table.js';
import { PartResult } from '../../features/reads/query-result.js';
import { Section } from '../../ui/page/page.js';

const Links = ({ queue, page }: { readonly queue: string; readonly page: FirstKeys }) => (
  <Group gap="6px 16px" justify="flex-end" flex={1}>
    <CountedAt page={page} />
    {page.overriddenTotal !== null && page.overriddenTotal > 0 && (
      <Link to="/limit-keys" search={{ queue, show: 'overridden' }}>
        {formatCount(page.overriddenTotal)} paused or limited
      </Link>
    )}
    <Link to="/limit-keys" search={{ queue }}>
      {page.total > 1 && 'All '}
      {counted(page.total, 'key')}
    </Link>
  </Group>
);

interface KeysSectionProps {
  readonly queue: string;
  readonly query: UseQueryResult<FirstKeys>;
}

/** The first limit keys of a queue; nothing while it has none. */
export const KeysSection = ({ queue, query }: KeysSectionProps) => {
  const { data, isPending } = query;
  if (isPending || data?.total === 0) return null;
  return (
    <Section title="Limit keys" aside={data !== undefined && <Links queue={queue} page={data} />}>
      <PartResult query={query} name="Limit keys">
        {(page) => (
          <>
            <LowerBounds page={page} />
            <KeyTable key={queue} page={page} />
          </>
        )}
      </PartResult>
    </Section>
  );
};
