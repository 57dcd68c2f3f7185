import { zodResolver } from '@hookform/resolvers/zod';
import { NativeSelect, Textarea, TextInput } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import {
  actionTraits,
  issueMessage,
  limits,
  timestampIn,
  unitOf,
  type ActionTraits,
  type OperationPreview,
} from '@spool/contracts';
import { useNavigate } from '@tanstack/react-router';
import { useController, useForm, useWatch, type Control } from 'react-hook-form';
import { z } from 'zod';
import { useCreateOperation, type NewOperation } from '../../api/operations.js';
import { useQueueNames } from '../../api/queues.js';
import { useMissingPermission } from '../../api/session.js';
import { ActionButton } from '../../components/buttons.js';
import { Section } from '../../components/page.js';
import { SideEffectsNotice } from '../../components/side-effects.js';
import { priorityChoices } from '../../components/task-actions.js';
import { incompleteTimeText, TimeField } from '../../components/time-field.js';
import { timeOfField, useZone, zoneName } from '../../components/time.js';
import { showFailure } from '../../components/toasts.js';
import { formatCount, formatCounted } from '../../format.js';
import { actionTitle } from './operation-text.js';

const optionalInteger = (max: number) =>
  z
    .string()
    .trim()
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
    return formSchema.extend({ reason: reason.min(1, 'Enter a reason. It is shown on each held thread.') });
  return actionTraits[action].parameter === undefined
    ? formSchema
    : formSchema.extend({ value: value.refine((text) => text !== '', 'Choose the new value.') });
};

const defaultCanary = 5;

/** The default is a small canary, when there are more tasks than that. */
const defaultValues = ({ action }: NewOperation, { eligible }: OperationPreview): FormValues => ({
  value: '',
  canary: actionTraits[action].awaitsEnds === true && eligible > defaultCanary ? String(defaultCanary) : '',
  ratePerSecond: '',
  reason: '',
});

const parameterOf = ({ parameter }: ActionTraits, value: string | null): Partial<NewOperation> => {
  if (parameter === undefined || value === null || value === '') return {};
  if (parameter === 'priority') return { priority: Number(value) };
  return parameter === 'toQueue' ? { toQueue: value } : { [parameter]: timeOfField(value) };
};

const withOptions = (
  operation: NewOperation,
  { value, canary, ratePerSecond, reason }: FormValues,
): NewOperation => ({
  ...operation,
  ...parameterOf(actionTraits[operation.action], value),
  ...(canary === '' ? {} : { canary: Number(canary) }),
  ...(ratePerSecond === '' ? {} : { ratePerSecond: Number(ratePerSecond) }),
  ...(reason === '' ? {} : { reason }),
});

interface ValueFieldProps {
  readonly parameter: NonNullable<ActionTraits['parameter']>;
  readonly control: Control<FormValues>;
}

const ValueField = ({ parameter, control }: ValueFieldProps) => {
  const queues = useQueueNames();
  const zone = useZone();
  const { field, fieldState } = useController({ control, name: 'value' });
  const error = fieldState.error?.message;
  const input = { ...field, value: field.value ?? '', error };
  if (parameter === 'toQueue')
    return (
      <NativeSelect
        {...input}
        label="New queue"
        description="Its workers take the tasks."
        data={['', ...queues]}
      />
    );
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

const typingPauseMs = 300;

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
const describeNoMatch = ({ action }: NewOperation, { eligible }: OperationPreview): string | null =>
  eligible > 0 || action === 'erase'
    ? null
    : `The filter matches no ${action === 'retry-now' ? 'task that waits for a retry' : actionTraits[action].subject}.`;

const reversibleText = 'The operation continues if you close this tab. You can pause, cancel or undo it.';

interface BulkActionFormProps {
  readonly operation: NewOperation;
  readonly preview: OperationPreview;
}

/** The options of a bulk action, and the button that starts it. */
export const BulkActionForm = ({ operation, preview }: BulkActionFormProps) => {
  const { action } = operation;
  const { parameter, awaitsEnds = false, isFinal = false } = actionTraits[action];
  const navigate = useNavigate();
  const missing = useMissingPermission('operate');
  const create = useCreateOperation();
  const { register, control, handleSubmit, formState } = useForm<FormValues>({
    resolver: zodResolver(schemaOf(operation), { error: issueMessage }),
    defaultValues: defaultValues(operation, preview),
  });
  const { errors } = formState;
  const incomplete = useWatch({ control, name: 'value' }) === null ? incompleteTimeText : null;
  const noMatch = describeNoMatch(operation, preview);
  const submit = handleSubmit((values) =>
    create.run(withOptions(operation, values), {
      onSuccess: ({ id }) => void navigate({ to: '/operations/$operationId', params: { operationId: id } }),
      notifyFailure: (error) => showFailure('The operation was not started', error),
    }),
  );
  return (
    <Section title="3. Options">
      <form className="bulk-action-form" onSubmit={(event) => void submit(event)}>
        {parameter !== undefined && <ValueField parameter={parameter} control={control} />}
        {awaitsEnds && (
          <TextInput
            {...register('canary')}
            label="Canary"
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
        <div className="bulk-action-start">
          <ActionButton
            label={actionTitle(action, formatCounted(preview.eligible, unitOf(action)))}
            variant="filled"
            disabledReason={missing ?? incomplete ?? noMatch}
            isBusy={create.isPending}
            isDestructive={isFinal}
            onClick={() => void submit()}
          />
          <span className="faint">{isFinal ? 'The deletion is permanent.' : reversibleText}</span>
        </div>
      </form>
      {action === 'reschedule' && <ExpiringTasks operation={operation} control={control} />}
    </Section>
  );
};
