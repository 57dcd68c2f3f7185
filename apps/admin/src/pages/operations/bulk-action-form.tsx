import { zodResolver } from '@hookform/resolvers/zod';
import { NativeSelect, Textarea, TextInput } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import {
  actionTraits,
  asPreviewed,
  type ActionTraits,
  formatCount,
  issueMessage,
  limits,
  needsTypedCount,
  type Operation,
  type OperationPreview,
  timestampIn,
  unitOf,
} from '@spool/contracts';
import { Link, useNavigate } from '@tanstack/react-router';
import { useState, type ReactNode } from 'react';
import { useController, useForm, useWatch, type Control, type UseFormReturn } from 'react-hook-form';
import { z } from 'zod';
import { defaultCanary, useCreateOperation, type NewOperation } from '../../api/operations.js';
import { useMissingPermission } from '../../api/session.js';
import { FormFold } from '../../features/changes/form-panel.js';
import { showFailure, showSuccess } from '../../features/changes/toasts.js';
import { SideEffectsNotice } from '../../features/operations/side-effects.js';
import { QueuePicker } from '../../features/queues/queue-picker.js';
import { priorityChoices } from '../../features/task-actions/task-actions.js';
import { parseWholeNumber, passedTimeText } from '../../ui/format.js';
import { incompleteTimeText, TimeField } from '../../ui/forms/time-field.js';
import { FormFields } from '../../ui/buttons/buttons.js';
import { guardPageForm, releaseEdits } from '../../ui/forms/unsaved-edits.js';
import { hasPassed, timeOfField, useZone, zoneName } from '../../ui/time/time.js';
import { ExcessNotice, StartButton } from './bulk-action-start.js';
import { describeCanary, hasCanaryPerError } from './canary-plan.js';

export const optionalInteger = (max: number) =>
  z
    .string()
    .trim()
    .transform((text) => String(parseWholeNumber(text) ?? text))
    .refine(
      (text) => text === '' || (/^[0-9]{1,9}$/.test(text) && Number(text) >= 1 && Number(text) <= max),
      `A whole number from 1 to ${formatCount(max)}, or empty.`,
    );

const formSchema = z.object({
  /** The value that the action sets; null for a time that is half typed. */
  value: z
    .string()
    .nullable()
    .refine((text): boolean => text !== null, incompleteTimeText),
  canary: optionalInteger(limits.operationCanary),
  ratePerSecond: optionalInteger(limits.operationRatePerSecond),
  reason: z.string().trim().max(limits.reasonCharacters, `At most ${limits.reasonCharacters} characters.`),
});
type FormValues = z.output<typeof formSchema>;

const schemaOf = ({ action }: NewOperation): typeof formSchema => {
  const { reason, value } = formSchema.shape;
  if (action === 'hold')
    return formSchema.extend({
      value: value.refine((text) => !hasPassed(text), passedTimeText),
      reason: reason.min(1, 'Enter a reason. It is shown on each held thread.'),
    });
  return actionTraits[action].parameter === undefined
    ? formSchema
    : formSchema.extend({ value: value.refine((text) => text !== '', 'Choose the new value.') });
};

/** The default is a small canary, when there are more tasks than that. */
const defaultValues = (
  { action }: NewOperation,
  { eligible }: OperationPreview,
  reason: string,
): FormValues => ({
  value: '',
  canary: action === 'restart' && eligible > defaultCanary ? String(defaultCanary) : '',
  ratePerSecond: '',
  reason,
});

const parameterOf = ({ parameter }: ActionTraits, value: string | null): Partial<NewOperation> => {
  if (parameter === undefined || value === null || value === '') return {};
  if (parameter === 'priority') return { priority: Number(value) };
  return parameter === 'toQueue' ? { toQueue: value } : { [parameter]: timeOfField(value) };
};

const withOptions = (
  operation: NewOperation,
  { value, canary, ratePerSecond, reason }: FormValues,
  preview: OperationPreview,
): NewOperation => ({
  ...operation,
  ...parameterOf(actionTraits[operation.action], value),
  ...(canary === '' ? {} : { [hasCanaryPerError(preview) ? 'canaryPerGroup' : 'canary']: Number(canary) }),
  ...(ratePerSecond === '' ? {} : { ratePerSecond: Number(ratePerSecond) }),
  ...(reason === '' ? {} : { reason }),
});

interface ValueFieldProps {
  readonly parameter: NonNullable<ActionTraits['parameter']>;
  readonly control: Control<FormValues>;
}

const ValueField = ({ parameter, control }: ValueFieldProps) => {
  const zone = useZone();
  const { field, fieldState } = useController({ control, name: 'value' });
  const error = fieldState.error?.message;
  const input = { ...field, value: field.value ?? '', error };
  if (parameter === 'toQueue')
    return <QueuePicker {...input} label="New queue" description="Its workers take the tasks." />;
  if (parameter === 'priority')
    return (
      <NativeSelect
        {...input}
        label="New priority"
        description="0 is the most urgent."
        data={['', ...priorityChoices]}
      />
    );
  return (
    <TimeField
      value={field.value}
      onChange={field.onChange}
      error={error}
      label={parameter === 'until' ? 'Until (optional)' : 'Run at'}
      description={zoneName(zone)}
    />
  );
};

export const typingPauseMs = 300;

/** Which tasks expire first depends on the typed time, so the preview of the page cannot say it. */
const ExpiringTasks = ({
  operation,
  control,
}: Pick<ValueFieldProps, 'control'> & { readonly operation: NewOperation }) => {
  const [value] = useDebouncedValue(useWatch({ control, name: 'value' }), typingPauseMs);
  const { scheduledAt } = parameterOf(actionTraits.reschedule, value);
  return (
    timestampIn.safeParse(scheduledAt).success && (
      <SideEffectsNotice operation={{ ...operation, scheduledAt }} />
    )
  );
};

/** An erasure without tasks still removes the quoted errors of tasks that are no longer retained. */
const describeNoMatch = ({ action }: NewOperation, { eligible, total }: OperationPreview): string | null => {
  if (eligible > 0 || action === 'erase') return null;
  if (total > 0) return `Every matching ${unitOf(action)} is excluded.`;
  return `The filter matches no ${action === 'retry-now' ? 'task that waits for a retry' : actionTraits[action].subject}.`;
};

/** An end alone may leave nothing out, so it does not count as a filter. */
export const withoutEnd = (operation: NewOperation): NewOperation => ({
  ...operation,
  filter: { ...operation.filter, to: undefined },
});

interface OptionsProps {
  readonly form: UseFormReturn<FormValues>;
  readonly preview: OperationPreview;
}

const OptionFields = ({ action, form, preview }: Pick<NewOperation, 'action'> & OptionsProps) => {
  const { parameter } = actionTraits[action];
  const { register, control } = form;
  const { errors } = form.formState;
  return (
    <>
      {parameter !== undefined && <ValueField parameter={parameter} control={control} />}
      {action === 'restart' && (
        <TextInput
          {...register('canary')}
          label={hasCanaryPerError(preview) ? 'Canary for each error' : 'Canary'}
          description="How many tasks to restart first. The rest follow once all of these have completed."
          placeholder="none"
          inputMode="numeric"
          error={errors.canary?.message}
        />
      )}
      <TextInput
        {...register('ratePerSecond')}
        label="Rate"
        description="Per second; empty for no limit."
        placeholder="no limit"
        inputMode="numeric"
        error={errors.ratePerSecond?.message}
      />
      <Textarea
        {...register('reason')}
        label="Reason"
        description="Shown with the operation."
        size="xs"
        autosize
        minRows={1}
        error={errors.reason?.message}
      />
    </>
  );
};

/** The field that limits a restart. It changes the preview, so the page owns it. */
export interface FirstTasksField {
  readonly field: ReactNode;
  readonly isChanged: boolean;
  readonly hasError: boolean;
}

interface RestartOptionsProps extends OptionsProps {
  readonly first: FirstTasksField;
}

const RestartOptions = ({ form, preview, first }: RestartOptionsProps) => {
  const { errors, dirtyFields } = form.formState;
  const hasReason = useWatch({ control: form.control, name: 'reason' }) !== '';
  return (
    <FormFold
      title="Options"
      isChanged={first.isChanged || hasReason || Object.keys(dirtyFields).length > 0}
      hasError={first.hasError || Object.keys(errors).length > 0}
    >
      {first.field}
      <OptionFields action="restart" form={form} preview={preview} />
    </FormFold>
  );
};

const showNotStarted = (error: Error): void => showFailure('The operation was not started', error);

/** Shows the started operation, or the reason of a refusal. */
const showOutcome = (created: Operation | string): void =>
  typeof created === 'string'
    ? showNotStarted(new Error(created))
    : showSuccess(
        <Link to="/operations/$operationId" params={{ operationId: created.id }}>
          Started operation {created.id}
        </Link>,
      );

interface BulkActionFormProps {
  readonly first: FirstTasksField;
  readonly operation: NewOperation;
  readonly preview: OperationPreview;
  /** The first text of the field for the reason. */
  readonly reason: string;
  /** Whether the preview is not that of the selection which the page shows. */
  readonly isOutdated: boolean;
  readonly isDownloading: boolean;
  readonly onPreview: () => void;
}

/** The options of a bulk action, and the button that starts it. Enter in a field starts nothing. */
export const BulkActionForm = (props: BulkActionFormProps) => {
  const { operation, preview, first, reason, isOutdated, isDownloading, onPreview } = props;
  const { action } = operation;
  const navigate = useNavigate();
  const missing = useMissingPermission('operate');
  const create = useCreateOperation();
  const [refused, setRefused] = useState<{ preview: OperationPreview; reason: string }>();
  const form = useForm<FormValues>({
    resolver: zodResolver(schemaOf(operation), { error: issueMessage }),
    // A selection that grows gets a canary, unless the operator has changed that field.
    values: defaultValues(operation, preview, reason),
    resetOptions: { keepDirtyValues: true },
  });
  const { control } = form;
  const canary = useWatch({ control, name: 'canary' });
  const isRestart = action === 'restart';
  const incomplete = useWatch({ control, name: 'value' }) === null ? incompleteTimeText : null;
  const outdated = isOutdated || refused?.preview === preview ? 'The preview is out of date.' : null;
  const awaited = isDownloading ? 'Wait for the download, or cancel it.' : null;
  const submit = form.handleSubmit((values) =>
    create.run(withOptions(asPreviewed(operation, preview), values, preview), {
      onSuccess: (created) => {
        if (typeof created === 'string') return setRefused({ preview, reason: created });
        releaseEdits('page');
        void navigate({ to: '/operations/$operationId', params: { operationId: created.id } });
      },
      notifyUnseen: showOutcome,
      notifyFailure: showNotStarted,
    }),
  );
  return (
    <div className="page-section bulk-action-confirmation">
      <form className="bulk-action-form" ref={guardPageForm} onSubmit={(event) => event.preventDefault()}>
        <FormFields isBusy={create.isPending}>
          {!isRestart && <OptionFields action={action} form={form} preview={preview} />}
        </FormFields>
        <StartButton
          action={action}
          count={preview.eligible}
          mustType={needsTypedCount(withoutEnd(operation), preview.eligible)}
          disabledReason={missing ?? incomplete ?? awaited ?? outdated ?? describeNoMatch(operation, preview)}
          isBusy={create.isPending}
          note={isRestart ? describeCanary(canary, preview) : undefined}
          onStart={() => void submit()}
        />
        <FormFields isBusy={create.isPending}>
          {isRestart && <RestartOptions form={form} preview={preview} first={first} />}
        </FormFields>
      </form>
      {refused?.preview === preview && (
        <ExcessNotice action={action} reason={refused.reason} onPreview={onPreview} />
      )}
      {action === 'reschedule' && <ExpiringTasks operation={operation} control={control} />}
    </div>
  );
};
