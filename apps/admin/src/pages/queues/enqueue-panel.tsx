import { NativeSelect, SimpleGrid, Textarea, TextInput } from '@mantine/core';
import { JsonText } from '@spool/client';
import {
  dedupKey,
  defaultPriority,
  limitKey,
  limits,
  priorityText,
  type Queue,
  tags,
  type TaskDetail,
  taskType,
  threadId,
} from '@spool/contracts';
import { z } from 'zod';
import { useMissingPermission } from '../../api/session.js';
import { useEnqueue, useTask } from '../../api/tasks.js';
import { TaskLink } from '../../features/addresses/links.js';
import { PanelForm } from '../../features/changes/form-panel.js';
import { useSchemaForm } from '../../features/changes/schema-form.js';
import { showSuccess } from '../../features/changes/toasts.js';
import { QueryResult } from '../../features/reads/query-result.js';
import { priorityChoices } from '../../features/task-actions/task-actions.js';
import { findPayloadIssue } from '../../features/tasks/payload-issue.js';
import { formatExactDuration } from '../../ui/format.js';
import { optionalDuration, timeText, wholeNumber } from '../../ui/forms/field-values.js';
import { afterSave } from '../../ui/forms/unsaved-edits.js';
import { SidePanel } from '../../ui/page/page.js';
import { timeOfField, useZone, zoneName } from '../../ui/time/time.js';

const payloadText = z.string().superRefine((text, context) => {
  const issue = findPayloadIssue(text);
  if (issue !== null) context.addIssue(issue);
});

/** A text that may be left out. */
const optional = <Output,>(schema: z.ZodType<Output, string>) =>
  z
    .string()
    .transform((text) => text || undefined)
    .pipe(schema.optional());

const optionalTime = optional(timeText.transform(timeOfField));

const attempts = wholeNumber.pipe(z.int().min(1).max(limits.attempts));

/** The issue of any tag is that of the whole field. */
const tagLines = z.string().transform((text, context) => {
  const { data, error } = tags.safeParse(text.split('\n').filter((line) => line !== ''));
  for (const { message } of error?.issues ?? []) context.addIssue(message);
  return data;
});

const timeToLive = optionalDuration.refine(
  (ms) => ms === undefined || (ms >= 1 && ms <= limits.delayMs),
  `From 1 ms to ${formatExactDuration(limits.delayMs)}.`,
);

/** A new task as texts of a form. */
const enqueueForm = z
  .object({
    payload: payloadText,
    type: optional(taskType),
    threadId: optional(threadId),
    scheduledAt: optionalTime,
    ttlMs: timeToLive,
    expiresAt: optionalTime,
    maxAttempts: optional(attempts),
    dedupKey: optional(dedupKey),
    priority: priorityText,
    limitKey: optional(limitKey),
    tags: tagLines,
  })
  .refine(({ ttlMs, expiresAt }) => ttlMs === undefined || expiresAt === undefined, {
    path: ['ttlMs'],
    error: 'Give a time to live or a time of expiry, not both.',
  });

const defaultsOf = (copied: TaskDetail | undefined) => ({
  payload: JsonText.from(copied?.payload ?? {}).format(2),
  type: copied?.type ?? '',
  threadId: copied?.threadId ?? '',
  scheduledAt: '',
  ttlMs: '',
  expiresAt: '',
  maxAttempts: '',
  dedupKey: '',
  priority: String(copied?.priority ?? defaultPriority),
  limitKey: copied?.limitKey ?? '',
  tags: copied?.tags?.join('\n') ?? '',
});

const useEnqueueForm = (copied: TaskDetail | undefined) => useSchemaForm(enqueueForm, defaultsOf(copied));

interface OptionFieldsProps extends Pick<ReturnType<typeof useEnqueueForm>, 'field'> {
  readonly queue: Queue;
}

const OptionFields = ({
  queue: { maxAttempts, dedupWindowMs, threadScope, ttlMs },
  field,
}: OptionFieldsProps) => (
  <SimpleGrid cols={2} spacing="sm">
    <TextInput label="Type" autoComplete="off" {...field('type')} />
    <TextInput
      label="Thread"
      description={threadScope === 'queue' ? 'A thread of this queue' : 'A thread spans all queues'}
      autoComplete="off"
      {...field('threadId')}
    />
    <TextInput
      label="Run at"
      description={`${zoneName(useZone())}; empty for now`}
      type="datetime-local"
      step={1}
      {...field('scheduledAt')}
    />
    <TextInput
      label="Attempts"
      description="The most that the task gets"
      placeholder={String(maxAttempts)}
      inputMode="numeric"
      {...field('maxAttempts')}
    />
    <TextInput
      label="Time to live"
      description="Counts from the due time, such as 5 min"
      placeholder={ttlMs === null ? 'no limit' : formatExactDuration(ttlMs)}
      autoComplete="off"
      {...field('ttlMs')}
    />
    <TextInput
      label="Expires at"
      description={zoneName(useZone())}
      type="datetime-local"
      step={1}
      {...field('expiresAt')}
    />
    <NativeSelect label="Priority" data={priorityChoices} {...field('priority')} />
    <TextInput label="Limit key" autoComplete="off" {...field('limitKey')} />
    <TextInput
      label="Dedup key"
      description={
        dedupWindowMs === 0
          ? 'Deduplication is off in this queue'
          : `Kept for ${formatExactDuration(dedupWindowMs)}`
      }
      autoComplete="off"
      {...field('dedupKey')}
    />
    <Textarea label="Tags" description="One per line" autosize spellCheck={false} {...field('tags')} />
  </SimpleGrid>
);

interface EnqueueFormProps {
  readonly queue: Queue;
  readonly copied?: TaskDetail;
  readonly onClose: () => void;
}

const EnqueueForm = ({ queue, copied, onClose }: EnqueueFormProps) => {
  const { name, paused } = queue;
  const { field, submit, refusals } = useEnqueueForm(copied);
  const enqueue = useEnqueue(name);
  const save = submit((task) =>
    enqueue.run(task, {
      onSuccess: afterSave(onClose),
      notify: ({ id, deduplicated = false }) =>
        showSuccess(
          <span>
            {deduplicated ? 'Nothing was enqueued: the dedup key belongs to task' : 'Enqueued task'}{' '}
            <TaskLink id={id} />
          </span>,
        ),
    }),
  );
  return (
    <PanelForm
      submitLabel="Enqueue"
      missingPermission={useMissingPermission('enqueue')}
      isBusy={enqueue.isPending}
      refusals={refusals}
      error={enqueue.error}
      onSubmit={save}
      onClose={onClose}
    >
      {paused && <p className="form-note">The queue is paused: the task waits until it is resumed.</p>}
      <Textarea
        label="Payload"
        autosize
        minRows={6}
        maxRows={20}
        spellCheck={false}
        classNames={{ input: 'json-input' }}
        {...field('payload')}
      />
      <OptionFields queue={queue} field={field} />
    </PanelForm>
  );
};

interface EnqueuePanelProps extends Omit<EnqueueFormProps, 'copied'> {
  /** The id of the task to copy, if any. */
  readonly copyOf: string | null;
}

const CopiedForm = ({ id, ...form }: Omit<EnqueueFormProps, 'copied'> & { readonly id: string }) => (
  <QueryResult query={useTask(id)}>{(task) => <EnqueueForm {...form} copied={task} />}</QueryResult>
);

/** Enqueues a task, or a copy of another one. */
export const EnqueuePanel = ({ copyOf, ...form }: EnqueuePanelProps) => (
  <SidePanel
    label={`Enqueue to ${form.queue.name}`}
    title={copyOf === null ? 'Enqueue a task' : `Enqueue a copy of task ${copyOf}`}
    onClose={form.onClose}
  >
    {copyOf === null ? <EnqueueForm {...form} /> : <CopiedForm {...form} id={copyOf} />}
  </SidePanel>
);
