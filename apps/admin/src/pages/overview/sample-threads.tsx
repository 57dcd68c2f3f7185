import type { TaskSummary } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { sampleTag, sampleThreads, useEnqueueSamples } from '../../api/samples.js';
import { ActionButton } from '../../components/buttons.js';
import { ThreadLink } from '../../components/links.js';
import { BriefTaskBadge } from '../../components/task-status.js';
import { showFailure } from '../../components/toasts.js';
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

/** The sample threads one above the other, with the present state of each task. */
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
        <ol>
          {samples
            .filter((task) => task.threadId === threadId)
            .map((task) => (
              <li key={task.id}>
                <Link to="/tasks/$taskId" params={{ taskId: task.id }}>
                  {steps.find((step) => task.tags?.includes(tagOf(step)))} <BriefTaskBadge task={task} />
                </Link>
              </li>
            ))}
        </ol>
      </div>
    ))}
  </section>
);
