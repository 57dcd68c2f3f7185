import { TextInput } from '@mantine/core';
import { queueConfiguration, queueName, type Queue } from '@spool/contracts';
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { useCreateQueue } from '../../api/queues.js';
import { useMissingPermission, useSession } from '../../api/session.js';
import { showUndoable } from '../../features/changes/toasts.js';
import { describeError } from '../../features/reads/query-result.js';
import { StatusIcon } from '../../features/tasks/task-status.js';
import { ActionButton, SubmitButton } from '../../ui/buttons/buttons.js';
import { FirstRestart } from './first-restart.js';
import { setFirstStepsClosed, type Progress } from './first-steps-progress.js';
import { FirstWorker } from './first-worker.js';
import { EnqueueSamplesButton, SampleThreads } from './sample-threads.js';
import './first-steps.css';

interface QueueProps {
  readonly queue: Queue;
}

const CreateQueue = () => {
  const [pattern = '*'] = useSession().data?.queues ?? [];
  const [typed, setTyped] = useState(pattern.replaceAll('*', 'hello'));
  const name = typed.trim();
  const { run, reset, isPending, error } = useCreateQueue();
  const issue = queueName.safeParse(name).error?.issues[0]?.message;
  return (
    <>
      <p>A queue holds tasks until they have run. You can change its settings later.</p>
      <form
        className="step-form"
        onSubmit={(event) => {
          event.preventDefault();
          if (issue === undefined) run({ name, configuration: queueConfiguration.parse({}) });
        }}
      >
        <TextInput
          aria-label="Name of the queue"
          autoComplete="off"
          spellCheck={false}
          readOnly={isPending}
          value={typed}
          error={issue ?? (error && describeError(error))}
          onChange={(event) => {
            reset();
            setTyped(event.currentTarget.value);
          }}
        />
        <SubmitButton isBusy={isPending}>Create queue</SubmitButton>
      </form>
    </>
  );
};

const EnqueueThreads = ({ queue }: QueueProps) => (
  <>
    <p>
      Tasks with the same thread id run one at a time, oldest first. Different threads run side by side. The
      sample has a thread for each of two orders, with the tasks charge, pack and ship. One task will fail.
    </p>
    <EnqueueSamplesButton queue={queue.name} />
  </>
);

interface Step {
  readonly title: string;
  readonly isDone: boolean;
  readonly guide: ReactNode;
}

const stepsOf = ({ queue, samples, hasRun, hasRestart }: Progress): Step[] => [
  { title: 'Create a queue', isDone: queue !== undefined, guide: queue === undefined && <CreateQueue /> },
  {
    title: 'Enqueue two threads',
    isDone: samples.length > 0,
    guide: queue && samples.length === 0 && <EnqueueThreads queue={queue} />,
  },
  {
    title: 'Run them with a worker or by push',
    isDone: hasRun,
    guide: queue && <FirstWorker queue={queue} />,
  },
  {
    title: 'Read the timeline, and restart the dead task',
    isDone: hasRestart,
    guide: queue && hasRun && <FirstRestart queue={queue} samples={samples} />,
  },
];

const hide = (): void => {
  setFirstStepsClosed(true);
  showUndoable({
    message: 'The first steps are hidden',
    undo: () => {
      setFirstStepsClosed(false);
      return Promise.resolve('The first steps are shown again');
    },
  });
};

/** A step closes when it is done, with the focus in it. The keyboard then goes on at the next one. */
const useFocusOnNext = (nextTitle: string | undefined) => {
  const section = useRef<HTMLElement>(null);
  const shownTitle = useRef(nextTitle);
  useEffect(() => {
    if (shownTitle.current === nextTitle) return;
    shownTitle.current = nextTitle;
    const { activeElement, body } = document;
    if (activeElement === body || section.current?.contains(activeElement) === true)
      section.current
        ?.querySelector<HTMLElement>('[aria-current=step] summary')
        ?.focus({ preventScroll: true });
  }, [nextTitle]);
  return section;
};

/** Leads through the first steps. The next one is open, and one that is done can be opened again. */
export const FirstSteps = ({ progress }: { readonly progress: Progress }) => {
  const { queue, samples } = progress;
  const steps = stepsOf(progress);
  const next = steps.find(({ isDone }) => !isDone) ?? steps.at(-1);
  const section = useFocusOnNext(next?.title);
  return (
    <section ref={section} className="first-steps" aria-label="First steps">
      <div className="section-heading">
        <h2>First steps</h2>
        <output className="faint">
          {steps.filter(({ isDone }) => isDone).length} of {steps.length} done
        </output>
        <ActionButton label="Hide" name="Hide the first steps" variant="subtle" onClick={hide} />
      </div>
      {queue !== undefined && samples.length > 0 && <SampleThreads queue={queue.name} />}
      <ol>
        {steps.map((step, index) => {
          const title = (
            <>
              <span className="step-mark">{step.isDone ? <StatusIcon status="done" /> : index + 1}</span>
              {step.title}
              {step.isDone && <span className="screen-reader-only">, done</span>}
            </>
          );
          return (
            <li key={step.title} aria-current={step === next && 'step'}>
              {step.guide ? (
                <details open={step === next}>
                  <summary className="step-title">{title}</summary>
                  <div className="step-guide">{step.guide}</div>
                </details>
              ) : (
                <div className="step-title">{title}</div>
              )}
            </li>
          );
        })}
      </ol>
    </section>
  );
};

/** The Overview of an operator who sees neither a queue nor the first steps. */
export const NoQueueNotice = () => {
  const patterns = useSession().data?.queues ?? [];
  const isAdministrator = useMissingPermission('admin') === null;
  return (
    <div className="notice">
      <h2>There is no queue yet{patterns.includes('*') ? '' : ` that matches ${patterns.join(', ')}`}</h2>
      {isAdministrator ? (
        <ActionButton label="Show the first steps" onClick={() => setFirstStepsClosed(false)} />
      ) : (
        <p>An administrator creates queues. This page then shows their tasks and problems.</p>
      )}
    </div>
  );
};
