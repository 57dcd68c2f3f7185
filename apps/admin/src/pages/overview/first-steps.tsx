import { Button, TextInput } from '@mantine/core';
import { queueConfiguration, queueName, type Queue } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { useCreateQueue } from '../../api/queues.js';
import { useMissingPermission, useSession } from '../../api/session.js';
import { useEnqueue } from '../../api/tasks.js';
import { ActionButton } from '../../components/buttons.js';
import { TaskLink } from '../../components/links.js';
import { restoreFocus } from '../../components/page.js';
import { describeError } from '../../components/query-result.js';
import { StatusIcon } from '../../components/task-status.js';
import { showFailure, showSuccess, showUndoable } from '../../components/toasts.js';
import { setFirstStepsClosed, type Progress } from './first-steps-progress.js';
import { FirstWorker } from './first-worker.js';
import { failingPayload, sampleType } from './sample-workers.js';

interface QueueProps {
  readonly queue: Queue;
}

const CreateQueue = () => {
  const [pattern = '*'] = useSession().data?.queues ?? [];
  const [name, setName] = useState(pattern.replaceAll('*', 'hello'));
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
          value={name}
          error={issue ?? (error && describeError(error))}
          onChange={(event) => {
            reset();
            setName(event.currentTarget.value);
          }}
        />
        <Button type="submit" loading={isPending}>
          Create queue
        </Button>
      </form>
    </>
  );
};

interface SampleButtonProps extends QueueProps {
  readonly label: string;
  readonly payload: string;
}

/** A sample has one attempt, so that a failure is a dead task at once. */
const SampleButton = ({ queue, label, payload }: SampleButtonProps) => {
  const { run, isPending } = useEnqueue(queue.name);
  const enqueue = () =>
    run(
      { type: sampleType, payload: JSON.stringify(payload), maxAttempts: 1 },
      {
        notify: ({ id }) =>
          showSuccess(
            <span>
              Enqueued task <TaskLink id={id} />
            </span>,
          ),
        notifyFailure: (error) => showFailure('Nothing was enqueued', error),
      },
    );
  return <ActionButton label={label} isBusy={isPending} onClick={enqueue} />;
};

const EnqueueTask = ({ queue }: QueueProps) => (
  <>
    <p>
      A task is a JSON payload with a type. This one has the type <code>{sampleType}</code>, and goes to{' '}
      {queue.name}.
    </p>
    <SampleButton queue={queue} label="Enqueue a sample task" payload="Hello, Spool" />
  </>
);

const RunTask = ({ queue }: QueueProps) => (
  <>
    <FirstWorker queue={queue} />
    <p>
      The sample worker takes only tasks of the type <code>{sampleType}</code>.
    </p>
    <SampleButton queue={queue} label="Enqueue another sample task" payload="Hello again" />
  </>
);

const RestartTask = ({ queue }: QueueProps) =>
  queue.counts.dead > 0 ? (
    <p>
      A task has died.{' '}
      <Link to="/dlq" search={{ queue: queue.name, view: 'tasks' }}>
        Open the dead tasks
      </Link>
      , click it to read its error, and choose Restart.
    </p>
  ) : (
    <>
      <p>
        A task that fails its last attempt is dead, and waits for you. This one has a single attempt and the
        payload <code>"{failingPayload}"</code>.{' '}
        {queue.push === null
          ? 'The worker from the previous step fails the task once, and completes it after you restart it.'
          : 'Make your endpoint respond to this task with the status 500.'}
      </p>
      <SampleButton queue={queue} label="Enqueue a task that fails" payload={failingPayload} />
    </>
  );

interface Step {
  readonly title: string;
  readonly isDone: boolean;
  readonly guide: ReactNode;
}

const stepsOf = ({ queue, hasTask, hasCompleted, hasRestart }: Progress): Step[] => [
  { title: 'Create a queue', isDone: queue !== undefined, guide: queue === undefined && <CreateQueue /> },
  { title: 'Enqueue a task', isDone: hasTask, guide: queue && <EnqueueTask queue={queue} /> },
  {
    title: 'Complete it with a worker or by push',
    isDone: hasCompleted,
    guide: queue && <RunTask queue={queue} />,
  },
  { title: 'Restart a dead task', isDone: hasRestart, guide: queue && <RestartTask queue={queue} /> },
];

const hide = (): void => {
  setFirstStepsClosed(true);
  restoreFocus();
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
  const steps = stepsOf(progress);
  const next = steps.find(({ isDone }) => !isDone);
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
