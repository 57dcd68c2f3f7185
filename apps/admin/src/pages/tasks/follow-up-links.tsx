import { Button, Group } from '@mantine/core';
import { useState } from 'react';
import { TaskLink } from '../../components/links.js';
import { formatCount } from '../../format.js';

const shownAtFirst = 10;

/** Links to the follow-ups of a task. A task can have 1,000, so a long list starts folded. */
export const FollowUpLinks = ({ ids }: { readonly ids: readonly string[] }) => {
  const [showsAll, setShowsAll] = useState(false);
  // Follow-ups with one dedup key share an id.
  const distinct = [...new Set(ids)];
  const isFolded = !showsAll && distinct.length > shownAtFirst;
  return (
    <Group gap="xs">
      {(isFolded ? distinct.slice(0, shownAtFirst) : distinct).map((id) => (
        <TaskLink key={id} id={id} />
      ))}
      {distinct.length > shownAtFirst && (
        <Button variant="subtle" size="compact-xs" onClick={() => setShowsAll(isFolded)}>
          {isFolded ? `Show all ${formatCount(distinct.length)}` : 'Show fewer'}
        </Button>
      )}
    </Group>
  );
};
