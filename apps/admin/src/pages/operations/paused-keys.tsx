/** A restarted task waits while its key is paused, and a canary then keeps the whole restart waiting. */
import { Box } from '@mantine/core';
import type { OperationDetail } from '@spool/contracts';
import { useOverrides } from '../../api/overrides.js';
import { ResumeKeyAction } from '../../features/overrides/override-actions.js';
import { describeKeyPause } from '../../features/overrides/override-text.js';
import { AuthoredText } from '../../features/reads/authored-text.js';
import { IsolatedText } from '../../ui/text/text.js';

const shownKeys = 3;

/** The paused keys of a queue in which a restart would put tasks. A preview does not know the keys of its tasks. */
export const PausedKeysWarning = ({ queue }: { readonly queue: string }) => {
  const paused = (useOverrides({ queue }).data?.items ?? []).filter(({ pause }) => pause !== null);
  if (paused.length === 0) return null;
  const keys = paused.slice(0, shownKeys).map(({ limitKey }) => limitKey);
  return (
    <p className="section-text">
      If a task has a key that is paused in {queue} (<IsolatedText text={keys.join(', ')} />
      {paused.length > shownKeys && ' and more'}), it would wait until the pause ends, and is a canary task
      only if no others remain.
    </p>
  );
};

/** The paused keys that the tasks of a restart wait for. */
export const PausedKeysNotice = ({
  operation: { pausedKeys = [], state },
}: {
  readonly operation: OperationDetail;
}) =>
  pausedKeys.length > 0 && (
    <Box component="section" aria-label="Paused keys" mb="sm">
      {pausedKeys.slice(0, shownKeys).map(({ queue, limitKey, override }) => (
        <p className="section-text" key={`${queue} ${limitKey}`}>
          <AuthoredText
            text={`Restarted tasks wait, because key ${describeKeyPause(limitKey, queue, override)}.`}
          />{' '}
          <ResumeKeyAction queue={queue} limitKey={limitKey} />
        </p>
      ))}
      {state === 'canary' && (
        <p className="section-text">To restart the other tasks now, go on without the canary.</p>
      )}
    </Box>
  );
