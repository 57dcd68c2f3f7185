import type { TaskSummary } from '@spool/contracts';
import { sampleTag, sampleThreads, useEnqueueSamples } from '../../api/samples.js';
import { ThreadLink } from '../../features/addresses/links.js';
import { showFailure } from '../../features/changes/toasts.js';
import { LiveStrip } from '../../features/threads/live-strip.js';
import { ActionButton } from '../../ui/buttons/buttons.js';
import { failingPayload, sampleType } from './sample-workers.js';

const steps = ['charge', 'pack', 'ship'];
const tagOf = (step: string): string => `step:${step}`;

/** With one attempt, a failure is a death at once. The last task fails, so that its restart keeps the order. */
const newSamples = steps
  .flatMap((step) => sampleThreads.map((threadId) => ({ step, threadId })))
  .map(({ step, threadId }, index, all) => ({
    type: sampleType,
    threadId,
    payload: index === all.length - 1 ? failingPayload : `${step} ${threadId}`,
    tags: [sampleTag, tagOf(step)],
    maxAttempts: 1,
  }));

export const EnqueueSamplesButton = ({ queue }: { readonly queue: string }) => {
  const { run, isPending } = useEnqueueSamples(queue);
  const notifyFailure = (error: Error) => showFailure('Nothing was enqueued', error);
  return (
    <ActionButton
      label="Enqueue six sample tasks"
      variant="filled"
      isBusy={isPending}
      onClick={() => run(newSamples, { notifyFailure })}
    />
  );
};

/** All samples have one type, so that one handler runs them. Their tags name them. */
const stepNames = (samples: readonly TaskSummary[]): Map<string, string> =>
  new Map(
    samples.map(({ id, tags }) => [id, steps.find((step) => tags?.includes(tagOf(step))) ?? sampleType]),
  );

/** The strips of the sample threads, one above the other. */
export const SampleThreads = ({
  queue,
  samples,
}: {
  readonly queue: string;
  readonly samples: readonly TaskSummary[];
}) => (
  <section className="sample-threads" aria-label="Sample threads">
    {sampleThreads.map((threadId) => (
      <div key={threadId}>
        <span>
          Thread <ThreadLink threadId={threadId} queue={queue} />
        </span>
        <LiveStrip thread={{ threadId, queue }} names={stepNames(samples)} />
      </div>
    ))}
  </section>
);
