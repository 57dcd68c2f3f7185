import { sampleTag, sampleThreads, useEnqueueSamples } from '../../api/samples.js';
import { ThreadLink } from '../../features/addresses/links.js';
import { showFailure } from '../../features/changes/toasts.js';
import { LiveStrip } from '../../features/threads/live-strip.js';
import { ActionButton } from '../../ui/buttons/buttons.js';
import { failingPayload, sampleSteps, sampleTypeOf } from './sample-workers.js';

/** With one attempt, a failure is a death at once. The last task fails, so that its restart keeps the order. */
const newSamples = sampleSteps
  .flatMap((step) => sampleThreads.map((threadId) => ({ step, threadId })))
  .map(({ step, threadId }, index, all) => ({
    type: sampleTypeOf(step),
    threadId,
    payload: index === all.length - 1 ? failingPayload : `${step} ${threadId}`,
    tags: [sampleTag],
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

/** The strips of the sample threads, one above the other. */
export const SampleThreads = ({ queue }: { readonly queue: string }) => (
  <section className="sample-threads" aria-label="Sample threads">
    {sampleThreads.map((threadId) => (
      <div key={threadId}>
        <span>
          Thread <ThreadLink threadId={threadId} queue={queue} />
        </span>
        <LiveStrip thread={{ threadId, queue }} />
      </div>
    ))}
  </section>
);
