import { NativeSelect, SimpleGrid, Textarea, TextInput } from '@mantine/core';
import { SpoolProblem } from '@spool/client';
import type { Schedule } from '@spool/contracts';
import { memo, useEffect, useId, useMemo, useRef, useState } from 'react';
import { FormProvider } from 'react-hook-form';
import { useQueueNames } from '../../api/queue-names.js';
import { useSaveSchedule } from '../../api/schedules.js';
import { useMissingPermission } from '../../api/session.js';
import { PanelForm } from '../../features/changes/form-panel.js';
import { issuesOfProblem, useSchemaForm } from '../../features/changes/schema-form.js';
import { showSuccess } from '../../features/changes/toasts.js';
import { priorityChoices } from '../../features/task-actions/task-actions.js';
import { afterSave } from '../../ui/forms/unsaved-edits.js';
import { SidePanel } from '../../ui/page/page.js';
import { useZone, zoneName } from '../../ui/time/time.js';
import { newValues, scheduleForm, valuesOf } from './schedule-form-values.js';
import { catchUpWords, overlapWords } from './schedule-text.js';
import { TimesFields } from './times-fields.js';

const isCode = (error: Error, code: string): boolean => error instanceof SpoolProblem && error.code === code;

const issuesOf = (error: Error, isNew: boolean) => {
  if (isNew && isCode(error, 'precondition_failed'))
    return [{ path: '/name', message: 'A schedule with this name already exists.' }];
  if (isCode(error, 'queue_not_found')) return [{ path: '/queue', message: 'There is no such queue.' }];
  return issuesOfProblem(error);
};

const useScheduleForm = (stored: Schedule | undefined) => {
  // The fields keep the zone in which they were filled.
  const [zone] = useState(useZone());
  const schema = useMemo(() => scheduleForm(stored, zone), [stored, zone]);
  const values = stored === undefined ? newValues() : valuesOf(stored, zone);
  return { zone, ...useSchemaForm(schema, values, (error) => issuesOf(error, stored === undefined)) };
};

type FieldsProps = Pick<ReturnType<typeof useScheduleForm>, 'field' | 'zone'>;

const choicesOf = (words: Readonly<Record<string, string>>) =>
  Object.entries(words).map(([value, label]) => ({ value, label }));

const MoreFields = ({ field, zone }: FieldsProps) => (
  <>
    <NativeSelect
      label="While an earlier task is live"
      data={choicesOf(overlapWords)}
      {...field('overlap')}
    />
    <NativeSelect label="After an outage of Spool" data={choicesOf(catchUpWords)} {...field('catchUp')} />
    <NativeSelect
      label="If all missed runs are older than the window"
      data={choicesOf({ true: 'Catch up on the latest', false: 'Catch up on none' })}
      {...field('catchUpBeyondWindow')}
    />
    <SimpleGrid cols={{ base: 1, xs: 2 }} spacing="sm">
      <TextInput
        label="Catch-up window"
        description="How old a missed run may be"
        {...field('catchUpWindowMs')}
      />
      <TextInput label="Jitter" description="The longest random delay of a run" {...field('jitterMs')} />
      <TextInput
        label="From"
        description={zoneName(zone)}
        type="datetime-local"
        step={1}
        {...field('startAt')}
      />
      <TextInput
        label="To"
        description={`${zoneName(zone)}; not included`}
        type="datetime-local"
        step={1}
        {...field('endAt')}
      />
      <TextInput label="Thread" autoComplete="off" {...field('task.threadId')} />
      <NativeSelect label="Priority" data={priorityChoices} {...field('task.priority')} />
      <TextInput
        label="Attempts"
        placeholder="The queue’s setting"
        inputMode="numeric"
        {...field('task.maxAttempts')}
      />
      <TextInput label="Limit key" autoComplete="off" {...field('task.limitKey')} />
      <TextInput
        label="Time to live"
        placeholder="The queue’s setting"
        autoComplete="off"
        {...field('task.ttlMs')}
      />
    </SimpleGrid>
    <Textarea label="Tags" description="One per line" autosize spellCheck={false} {...field('task.tags')} />
  </>
);

/** Opens when one of its fields has an issue, and when the browser refuses a half-typed time. */
const MoreSettings = (props: FieldsProps) => {
  const fold = useRef<HTMLDetailsElement>(null);
  const open = () => fold.current?.setAttribute('open', '');
  useEffect(() => {
    if (fold.current?.querySelector('[aria-invalid="true"]')) open();
  });
  return (
    <details ref={fold} className="more-settings" onInvalidCapture={open}>
      <summary>More settings</summary>
      <div className="choices">
        <MoreFields {...props} />
      </div>
    </details>
  );
};

/** The browser searches this list. It may have thousands of names, so typing in the form does not render it again. */
const QueueNameList = memo(({ id }: { readonly id: string }) => (
  <datalist id={id}>
    {useQueueNames().map((name) => (
      <option key={name}>{name}</option>
    ))}
  </datalist>
));

const CommonFields = ({
  field,
  stored,
}: Pick<FieldsProps, 'field'> & { readonly stored: Schedule | undefined }) => {
  const queuesId = useId();
  return (
    <>
      {stored === undefined && (
        <TextInput label="Name" autoComplete="off" spellCheck={false} {...field('name')} />
      )}
      <TextInput label="Queue" list={queuesId} autoComplete="off" spellCheck={false} {...field('queue')} />
      <QueueNameList id={queuesId} />
      <TimesFields stored={stored} />
      <fieldset className="form-part">
        <legend>Task</legend>
        <TextInput label="Type" autoComplete="off" {...field('task.type')} />
        <Textarea
          label="Payload"
          autosize
          minRows={3}
          maxRows={16}
          spellCheck={false}
          classNames={{ input: 'json-input' }}
          {...field('task.payload')}
        />
      </fieldset>
    </>
  );
};

interface SchedulePanelProps {
  /** The schedule to edit; none for a new one. */
  readonly schedule?: Schedule;
  readonly onSaved: (name: string) => void;
  readonly onClose: () => void;
}

/** Creates a schedule, or changes one. A change is refused when the schedule has changed since the panel was opened. */
export const SchedulePanel = ({ schedule, onSaved, onClose }: SchedulePanelProps) => {
  const [stored] = useState(schedule);
  const isNew = stored === undefined;
  const { form, field, submit, refusals, zone } = useScheduleForm(stored);
  const { setFocus } = form;
  useEffect(() => setFocus(isNew ? 'name' : 'queue'), [setFocus, isNew]);
  const saving = useSaveSchedule(stored);
  const save = submit((request) =>
    saving.run(request, {
      onSuccess: afterSave(() => onSaved(request.name)),
      notify: () => showSuccess(`${isNew ? 'Created' : 'Changed'} ${request.name}`),
    }),
  );
  const title = isNew ? 'Create a schedule' : `Edit ${stored.name}`;
  return (
    <SidePanel label={title} title={title} onClose={onClose}>
      <PanelForm
        submitLabel={isNew ? 'Create schedule' : 'Save'}
        isBusy={saving.isPending}
        refusals={refusals}
        error={saving.error}
        missingPermission={useMissingPermission('admin')}
        onSubmit={save}
        onClose={onClose}
      >
        <FormProvider {...form}>
          <CommonFields field={field} stored={stored} />
          <MoreSettings field={field} zone={zone} />
        </FormProvider>
      </PanelForm>
    </SidePanel>
  );
};
