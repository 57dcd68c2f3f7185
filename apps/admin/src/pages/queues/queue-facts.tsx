import { formatCount, type Queue, type QueueBreaker, type QueueDetail } from '@spool/contracts';
import { QueueLink } from '../../features/addresses/links.js';
import { describeBackoff } from '../../features/queues/backoff-text.js';
import { describeRate } from '../../features/queues/limit-values.js';
import { formatExactDuration } from '../../ui/format.js';
import { Facts, Section } from '../../ui/page/page.js';
import { RelativeTime } from '../../ui/time/time.js';

interface QueueProps {
  readonly queue: Queue;
}

const percent = new Intl.NumberFormat('en', { style: 'percent', maximumSignificantDigits: 3 });

/** Describes when a breaker opens and how it closes. */
const describeBreaker = (breaker: QueueBreaker): string => {
  const { failureRatio, minAttempts, windowMs, errorTypes, probeEveryMs, rampMs, refundAttempts } = breaker;
  const failing = errorTypes.length === 0 ? 'fail' : `fail with ${errorTypes.join(' or ')}`;
  return [
    `opens when ${percent.format(failureRatio)} of ${formatCount(minAttempts)} or more attempts in ${formatExactDuration(windowMs)} ${failing}`,
    `probes every ${formatExactDuration(probeEveryMs)}`,
    ...(rampMs === 0 ? [] : [`ramps up for ${formatExactDuration(rampMs)}`]),
    ...(refundAttempts ? ['refunds attempts'] : []),
  ].join('; ');
};

const DeadLetterPolicy = ({ queue: { deadLetter, retention } }: QueueProps) => {
  if (deadLetter.mode === 'discard') return 'discarded';
  if (deadLetter.queue === undefined)
    return `kept ${retention.keepDead === true ? 'until restarted or deleted' : formatExactDuration(retention.deadMs)}`;
  return (
    <>
      forwarded to <QueueLink queue={deadLetter.queue} />
    </>
  );
};

export const Configuration = ({ queue }: QueueProps) => (
  <Section title="Configuration">
    <Facts
      facts={{
        'Attempts of new tasks': queue.maxAttempts,
        Backoff: describeBackoff(queue.backoff),
        'Keepalive timeout': formatExactDuration(queue.keepaliveTimeoutMs),
        'Maximum run time': queue.maxRunMs === 0 ? 'no limit' : formatExactDuration(queue.maxRunMs),
        'Dead tasks': <DeadLetterPolicy queue={queue} />,
        'Completed tasks': `kept ${formatExactDuration(queue.retention.completedMs)}`,
        'Cancelled tasks': `kept ${formatExactDuration(queue.retention.cancelledMs ?? queue.retention.deadMs)}`,
        'Time to live': queue.ttlMs === null ? 'no limit' : formatExactDuration(queue.ttlMs),
        'An expired task': queue.onExpiry === 'die' ? 'dies' : 'is cancelled',
        'Dedup window': formatExactDuration(queue.dedupWindowMs),
        Order: queue.ordering === 'fair' ? 'fair: threads take turns' : 'earliest first',
        'Strict order': queue.retryOrder === 'block' && queue.onDeath === 'hold' ? 'on' : 'off',
        'A retry': queue.retryOrder === 'block' ? 'blocks its thread' : 'may be overtaken',
        'A death': queue.onDeath === 'hold' ? 'holds its thread' : 'lets its thread go on',
        'Scope of thread ids': queue.threadScope === 'queue' ? 'this queue' : 'the whole installation',
        'Priority of a head': queue.inheritPriority ? 'the most urgent of its thread' : 'its own',
        Lookahead: queue.lookahead === 0 ? 'none' : `a lease reserves up to ${queue.lookahead} more tasks`,
        Changed: <RelativeTime at={queue.updatedAt} />,
      }}
    />
  </Section>
);

const describeSlots = (used: number, most: number | undefined): string =>
  most === undefined ? formatCount(used) : `${formatCount(used)} of ${formatCount(most)}`;

/** The number of ENQUEUED and IN_PROGRESS tasks. */
export const liveCountOf = ({ counts }: Queue): number =>
  counts.ready + counts.scheduled + counts.backoff + counts.waiting + counts.inProgress;

/** The use of a queue's limits (L7); nothing for a queue without limits. */
export const Limits = ({ queue }: { readonly queue: QueueDetail }) => {
  const { maxInProgress, maxLive, rate, perKey } = queue.limits;
  if (queue.limitUsage === undefined && maxLive === undefined) return null;
  const { inProgress = 0, rateFreeAt = null } = queue.limitUsage ?? {};
  return (
    <Section title="Limits">
      <Facts
        facts={{
          Size: maxLive !== undefined && `${describeSlots(liveCountOf(queue), maxLive)} enqueued or running`,
          'In progress':
            (maxInProgress ?? rate ?? perKey) !== undefined && describeSlots(inProgress, maxInProgress),
          Breaker: queue.breaker && describeBreaker(queue.breaker),
          'Ramp ends': queue.breakerStatus?.rampUntil && <RelativeTime at={queue.breakerStatus.rampUntil} />,
          Rate: describeRate(rate),
          'Next dequeue': rate && (rateFreeAt === null ? 'allowed now' : <RelativeTime at={rateFreeAt} />),
          'Slots of a key': perKey?.maxInProgress,
          'Rate of a key': describeRate(perKey?.rate),
        }}
      />
    </Section>
  );
};
