import {
  NativeSelect,
  SimpleGrid,
  Textarea,
  TextInput,
  type NativeSelectProps,
  type TextInputProps,
} from '@mantine/core';
import { SpoolProblem } from '@spool/client';
import { queueName, type Queue } from '@spool/contracts';
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { FormProvider, useFormContext, useWatch, type FieldPath } from 'react-hook-form';
import { useConfigureQueue, useCreateQueue, useQueueNames } from '../../api/queues.js';
import { Forecast } from '../../components/forecast.js';
import { PanelForm, useSchemaForm } from '../../components/form-panel.js';
import { SidePanel } from '../../components/page.js';
import { describeError } from '../../components/query-result.js';
import { showSuccess } from '../../components/toasts.js';
import {
  configurationForm,
  defaultValues,
  formValuesOf,
  type ConfigurationValues,
} from './queue-form-values.js';

type Field = FieldPath<ConfigurationValues>;

const useField = (name: Field) => {
  const { register, getFieldState, formState } = useFormContext<ConfigurationValues>();
  return { ...register(name), error: getFieldState(name, formState).error?.message };
};

const TextField = ({ name, ...props }: Omit<TextInputProps, 'name'> & { readonly name: Field }) => (
  <TextInput {...props} {...useField(name)} />
);

const ChoiceField = ({ name, ...props }: Omit<NativeSelectProps, 'name'> & { readonly name: Field }) => (
  <NativeSelect {...props} {...useField(name)} />
);

const FieldGroup = ({ title, children }: { readonly title: string; readonly children: ReactNode }) => (
  <fieldset className="form-part">
    <legend>{title}</legend>
    <SimpleGrid cols={2} spacing="sm">
      {children}
    </SimpleGrid>
  </fieldset>
);

const orderings = [
  { value: 'scheduled', label: 'earliest first' },
  { value: 'fair', label: 'fair: threads take turns' },
];
const retryOrders = [
  { value: 'compete', label: 'may be passed' },
  { value: 'block', label: 'blocks its thread' },
];
const deathEffects = [
  { value: 'advance', label: 'lets its thread go on' },
  { value: 'hold', label: 'holds its thread' },
];
const threadScopes = [
  { value: 'installation', label: 'the whole installation' },
  { value: 'queue', label: 'this queue' },
];
const deadLetterModes = [
  { value: 'retain', label: 'kept in the DLQ' },
  { value: 'forward', label: 'forwarded to a queue' },
  { value: 'discard', label: 'discarded' },
];
const headPriorities = [
  { value: 'false', label: 'its own' },
  { value: 'true', label: 'the most urgent of its thread' },
];

const LimitFields = ({
  title,
  path,
}: {
  readonly title: string;
  readonly path: 'limits' | 'limits.perKey';
}) => (
  <FieldGroup title={title}>
    <TextField name={`${path}.maxInProgress`} label="Tasks in progress" placeholder="no limit" />
    <TextField name={`${path}.rate.tasks`} label="Dequeues in a period" placeholder="no limit" />
    <TextField name={`${path}.rate.perMs`} label="Period" />
    <TextField name={`${path}.rate.burst`} label="Burst beyond that" placeholder="0" />
  </FieldGroup>
);

const refunds = [
  { value: 'true', label: 'are refunded' },
  { value: 'false', label: 'count as usual' },
];

const BreakerSettingFields = () => (
  <>
    <ChoiceField name="breaker.refundAttempts" label="Failures while it is open" data={refunds} />
    <TextField name="breaker.failureRatio" label="Failure ratio" description="That opens it, up to 1" />
    <TextField name="breaker.minAttempts" label="Fewest attempts" description="That open it" />
    <TextField name="breaker.windowMs" label="Window" description="How long an attempt counts" />
    <TextField name="breaker.probeEveryMs" label="Probe every" description="While it is open" />
    <TextField name="breaker.rampMs" label="Ramp" description="From its closing to full speed" />
    <Textarea
      label="Error types"
      description="One a line"
      placeholder="all"
      autosize
      spellCheck={false}
      {...useField('breaker.errorTypes')}
    />
  </>
);

const BreakerFields = () => {
  const mode = useWatch<ConfigurationValues, 'breaker.mode'>({ name: 'breaker.mode' });
  return (
    <FieldGroup title="Outages">
      <ChoiceField name="breaker.mode" label="Breaker" data={['off', 'on']} />
      {mode === 'on' && <BreakerSettingFields />}
    </FieldGroup>
  );
};

const ConfigurationFields = () => {
  const { control } = useFormContext<ConfigurationValues>();
  const backoffType = useWatch({ control, name: 'backoff.type' });
  const deadLetterMode = useWatch({ control, name: 'deadLetter.mode' });
  const queueNames = useQueueNames();
  return (
    <>
      <FieldGroup title="Retries">
        <TextField name="maxAttempts" label="Attempts" description="Before a task is dead" />
        <ChoiceField
          name="backoff.type"
          label="Backoff"
          description="How the delay grows"
          data={['exponential', 'fixed']}
        />
        <TextField name="backoff.initialMs" label={backoffType === 'fixed' ? 'Delay' : 'First delay'} />
        <TextField name="backoff.maxMs" label="Maximum delay" />
        <TextField name="backoff.factor" label="Factor" />
        <TextField name="backoff.jitter" label="Jitter" description="Random part of a delay, 0 to 1" />
      </FieldGroup>
      <FieldGroup title="Leases">
        <TextField
          name="keepaliveTimeoutMs"
          label="Keepalive timeout"
          description="A lease lapses this long after its last keepalive"
        />
        <TextField name="maxRunMs" label="Maximum run time" description="0 s for no limit" />
      </FieldGroup>
      <FieldGroup title="Dead and completed tasks">
        <ChoiceField name="deadLetter.mode" label="Dead tasks are" data={deadLetterModes} />
        <ChoiceField
          name="deadLetter.queue"
          label="Forwarded to"
          disabled={deadLetterMode !== 'forward'}
          data={['', ...queueNames]}
        />
        <TextField name="retention.completedMs" label="Completed tasks are kept" />
        <TextField name="retention.deadMs" label="Dead tasks are kept" />
        <TextField
          name="retention.cancelledMs"
          label="Cancelled tasks are kept"
          placeholder="as long as dead ones"
        />
      </FieldGroup>
      <FieldGroup title="Order and threads">
        <ChoiceField name="ordering" label="Order" data={orderings} />
        <ChoiceField name="threadScope" label="Scope of thread ids" data={threadScopes} />
        <ChoiceField name="retryOrder" label="A retry" data={retryOrders} />
        <ChoiceField name="onDeath" label="A death" data={deathEffects} />
        <TextField name="dedupWindowMs" label="Dedup window" description="How long a dedupKey is kept" />
        <ChoiceField
          name="inheritPriority"
          label="Priority of a head"
          description="Among the ready tasks"
          data={headPriorities}
        />
        <TextField
          name="lookahead"
          label="Lookahead"
          description="Members that a lease reserves; 0 for none"
        />
      </FieldGroup>
      <LimitFields title="Limits of the queue" path="limits" />
      <LimitFields title="Limits of each key" path="limits.perKey" />
      <BreakerFields />
      <Textarea label="Description" autosize minRows={2} {...useField('description')} />
    </>
  );
};

export const describeRefusal = (error: Error): string =>
  error instanceof SpoolProblem && error.code === 'precondition_failed'
    ? 'The queue was changed by someone else. Close this form and open it again to see the change.'
    : describeError(error);

const fieldErrorsOf = (error: Error) =>
  error instanceof SpoolProblem
    ? error.errors.map(({ path, message }) => ({
        name: path.slice(1).replaceAll('/', '.') as Field,
        message,
      }))
    : [];

/** The tasks that the queue would hand out under the limits of the form, once they are changed and valid. */
const LimitsForecast = ({ queue }: { readonly queue: string }) => {
  const { control, formState } = useFormContext<ConfigurationValues>();
  const limits = configurationForm.safeParse(useWatch({ control })).data?.limits;
  return formState.dirtyFields.limits && limits && <Forecast request={{ action: 'limits', queue, limits }} />;
};

interface ConfigurePanelProps {
  readonly queue: Queue;
  readonly onClose: () => void;
}

/** Changes a queue's configuration; refused when it was changed since the panel was opened. */
export const ConfigurePanel = ({ queue: { name, version, ...queue }, onClose }: ConfigurePanelProps) => {
  const { form, submit } = useSchemaForm(configurationForm, formValuesOf(queue));
  const [openedVersion] = useState(version);
  const configure = useConfigureQueue(name, openedVersion);
  const save = submit((configuration) =>
    // The form has no fields for push, and a configuration without it would remove it.
    configure.run(
      { ...configuration, push: queue.push },
      {
        onSuccess: onClose,
        notify: () => showSuccess(`Changed ${name}`),
        onError: (error) =>
          fieldErrorsOf(error).forEach(({ name: field, message }) => form.setError(field, { message })),
      },
    ),
  );
  return (
    <SidePanel label={`Configuration of ${name}`} title="Configuration" onClose={onClose}>
      <PanelForm
        submitLabel="Save"
        isBusy={configure.isPending}
        error={configure.error}
        describe={describeRefusal}
        onSubmit={save}
        onClose={onClose}
      >
        <FormProvider {...form}>
          <ConfigurationFields />
          <LimitsForecast queue={name} />
        </FormProvider>
      </PanelForm>
    </SidePanel>
  );
};

interface CreatePanelProps {
  readonly onClose: () => void;
  readonly onCreated: (name: string) => void;
}

/** Creates a queue. */
export const CreatePanel = ({ onClose, onCreated }: CreatePanelProps) => {
  const { form, submit } = useSchemaForm(configurationForm, defaultValues());
  const nameField = useRef<HTMLInputElement>(null);
  useEffect(() => nameField.current?.focus(), []);
  const [name, setName] = useState('');
  const [isNameTouched, setNameTouched] = useState(false);
  const create = useCreateQueue();
  const parsedName = queueName.safeParse(name);
  const save = submit((configuration) => {
    setNameTouched(true);
    if (!parsedName.success) return;
    create.run(
      { name: parsedName.data, configuration },
      { onSuccess: () => onCreated(name), notify: () => showSuccess(`Created ${name}`) },
    );
  });
  return (
    <SidePanel label="Create a queue" title="Create a queue" onClose={onClose}>
      <PanelForm
        submitLabel="Create queue"
        isBusy={create.isPending}
        error={create.error}
        onSubmit={save}
        onClose={onClose}
      >
        <TextInput
          label="Name"
          ref={nameField}
          autoComplete="off"
          spellCheck={false}
          value={name}
          onChange={(event) => setName(event.currentTarget.value)}
          onBlur={() => setNameTouched(name !== '')}
          error={isNameTouched && !parsedName.success ? parsedName.error.issues[0]?.message : undefined}
        />
        <FormProvider {...form}>
          <ConfigurationFields />
        </FormProvider>
      </PanelForm>
    </SidePanel>
  );
};
