import { describeCaller, type KeyOverride, type OverrideTerms, type QueueLimits } from '@spool/contracts';
import { useQueue } from '../../api/queues.js';
import { IsolatedText } from '../../ui/text/text.js';
import { RelativeTime } from '../../ui/time/time.js';
import { describeKeyLimit, differsFromPerKey } from '../overrides/override-text.js';
import { StatusBadge } from '../tasks/task-status.js';

/** The reason comes first, because a row cuts the line short. */
const Terms = ({ reason, setBy, setByName, since, until }: OverrideTerms) => (
  <>
    {reason !== null && (
      <>
        <IsolatedText text={reason} title={reason} /> ·{' '}
      </>
    )}
    <span className="faint">
      <IsolatedText text={`by ${describeCaller(setBy, setByName)}`} /> <RelativeTime at={since} /> ·{' '}
      {until === null ? (
        'no end'
      ) : (
        <>
          ends <RelativeTime at={until} />
        </>
      )}
    </span>
  </>
);

/** Who has paused a key, why, and for how long. */
export const KeyPause = ({ pause }: { readonly pause: OverrideTerms }) => (
  <span>
    <StatusBadge status="paused" /> · <Terms {...pause} />
  </span>
);

interface KeyLimitsProps {
  readonly queue: string;
  readonly limits: NonNullable<KeyOverride['limits']>;
}

const describeAfterEnd = (own: KeyLimitsProps['limits'], { perKey }: QueueLimits): string =>
  differsFromPerKey(own, perKey) ? `, then ${describeKeyLimit(perKey)}` : '';

const AfterEnd = ({ queue, limits }: KeyLimitsProps) => {
  const ofQueue = useQueue(queue, { changes: ['queues'] }).data?.limits;
  return ofQueue !== undefined && describeAfterEnd(limits, ofQueue);
};

/** The own limits of a key, and what applies after their end. */
export const KeyLimits = ({ queue, limits }: KeyLimitsProps) => (
  <span>
    Limited to {describeKeyLimit(limits)}
    {limits.until !== null && <AfterEnd queue={queue} limits={limits} />} · <Terms {...limits} />
  </span>
);
