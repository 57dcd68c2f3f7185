import type { Queue, QueueBreaker } from '@spool/contracts';
import { useSetBreaker } from '../../api/queues.js';
import { useMissingPermission } from '../../api/session.js';
import { ConfirmedAction } from '../../components/buttons.js';
import { IsolatedText } from '../../components/text.js';
import { RelativeTime } from '../../components/time.js';
import { showFailure, showSuccess } from '../../components/toasts.js';
import { formatCount, formatExactDuration } from '../../format.js';

interface QueueProps {
  readonly queue: Queue;
}

const percent = new Intl.NumberFormat('en', { style: 'percent', maximumSignificantDigits: 3 });

/** Describes when a breaker opens and how it closes. */
export const describeBreaker = (breaker: QueueBreaker): string => {
  const { failureRatio, minAttempts, windowMs, errorTypes, probeEveryMs, rampMs, refundAttempts } = breaker;
  const failing = errorTypes.length === 0 ? 'fail' : `fail with ${errorTypes.join(' or ')}`;
  return [
    `opens when ${percent.format(failureRatio)} of ${formatCount(minAttempts)} or more attempts in ${formatExactDuration(windowMs)} ${failing}`,
    `probes every ${formatExactDuration(probeEveryMs)}`,
    ...(rampMs === 0 ? [] : [`ramps up for ${formatExactDuration(rampMs)}`]),
    ...(refundAttempts ? ['refunds attempts'] : []),
  ].join('; ');
};

/** Shown while the breaker of a queue is open. */
export const BreakerBanner = ({ queue: { breaker, breakerStatus } }: QueueProps) => {
  if (!breakerStatus?.since || !breakerStatus.nextProbeAt) return null;
  const { since, reason, nextProbeAt } = breakerStatus;
  return (
    <section className="banner" aria-label="Open breaker">
      <span>
        <strong>The breaker is open.</strong> It opened <RelativeTime at={since} />
        {reason !== null && (
          <>
            : <IsolatedText text={reason} />
          </>
        )}
        . Workers get only probes until one completes
        {breaker?.refundAttempts === true && ', and failed attempts are refunded'}.
      </span>
      <span>
        Next probe due <RelativeTime at={nextProbeAt} />
      </span>
    </section>
  );
};

const commands = {
  closed: {
    verb: 'Open',
    done: 'Opened',
    effect: 'Workers get only probes until one completes. To hand out nothing at all, pause the queue.',
  },
  open: {
    verb: 'Close',
    done: 'Closed',
    effect:
      'Workers get the waiting tasks. If the outage lasts, tasks lose attempts until the breaker opens again.',
  },
} as const;

/** Opens or closes the breaker of a queue that has one. */
export const BreakerControl = ({ queue: { name, breakerStatus } }: QueueProps) => {
  const { run, isPending } = useSetBreaker(name);
  const disabledReason = useMissingPermission('operate');
  if (breakerStatus === undefined) return null;
  const { state } = breakerStatus;
  const { verb, done, effect } = commands[state];
  return (
    // The key ends the dialog when the state changes, so that its button never turns into the opposite command.
    <ConfirmedAction
      key={state}
      label={`${verb} breaker`}
      disabledReason={disabledReason}
      title={`${verb} the breaker of ${name}?`}
      confirmLabel={`${verb} it`}
      isBusy={isPending}
      onConfirm={(close) =>
        run(state === 'closed', {
          notify: () => showSuccess(`${done} the breaker of ${name}`),
          notifyFailure: (error) => showFailure(`The breaker of ${name} was not changed`, error),
          onSettled: close,
        })
      }
    >
      {effect}
    </ConfirmedAction>
  );
};
