/** A restarted task waits while its key is paused, and a canary then keeps the whole restart waiting. */
import { Box } from '@mantine/core';
import {
  describeKeyPause,
  counted,
  formatCount,
  limits,
  type OperationDetail,
  type OperationPreview,
} from '@spool/contracts';
import { maxReadOverrides, useAllOverrides } from '../../api/overrides.js';
import { PauseKeyAction } from '../../features/overrides/override-actions.js';
import { AuthoredText } from '../../features/reads/authored-text.js';
import { IsolatedText } from '../../ui/text/text.js';

const shownKeys = 3;

const PausedKeysOfQueue = ({ queue, keys }: { readonly queue: string; readonly keys: readonly string[] }) => (
  <p className="section-text">
    If a task has a key that is paused in {queue} (<IsolatedText text={keys.slice(0, shownKeys).join(', ')} />
    {keys.length > shownKeys && ' and more'}), it would wait until the pause ends, and is a canary task only
    if no others remain.
  </p>
);

/** The paused keys of the queues in which a restart would put tasks. A preview names only its largest keys. */
export const PausedKeysWarning = ({ queues }: Pick<OperationPreview, 'queues'>) => {
  const { items = [], isWhole = true } = useAllOverrides().data ?? {};
  const names = new Set(queues.map(({ queue }) => queue));
  const paused = [
    ...Map.groupBy(
      items.filter(({ queue, pause }) => pause !== null && names.has(queue)),
      ({ queue }) => queue,
    ),
  ];
  const others = paused.length - limits.suggestions;
  return (
    <>
      {paused.slice(0, limits.suggestions).map(([queue, overrides]) => (
        <PausedKeysOfQueue key={queue} queue={queue} keys={overrides.map(({ limitKey }) => limitKey)} />
      ))}
      {others > 0 && (
        <p className="section-text">Keys are also paused in {counted(others, 'other queue')}.</p>
      )}
      {!isWhole && (
        <p className="section-text faint">
          Over {formatCount(maxReadOverrides)} keys are paused or limited, so this preview may miss paused
          keys.
        </p>
      )}
    </>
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
          <PauseKeyAction queue={queue} limitKey={limitKey} pause={override} />
        </p>
      ))}
      {state === 'canary' && (
        <p className="section-text">To restart the other tasks now, go on without the canary.</p>
      )}
    </Box>
  );
