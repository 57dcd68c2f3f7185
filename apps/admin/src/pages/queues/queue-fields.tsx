import {
  Checkbox,
  NativeSelect,
  SimpleGrid,
  Textarea,
  TextInput,
  type NativeSelectProps,
  type TextInputProps,
} from '@mantine/core';
import { isObject } from '@spool/contracts';
import type { ReactNode } from 'react';
import { useController, useFormContext, useFormState, useWatch, type FieldPath } from 'react-hook-form';
import { FormFold } from '../../features/changes/form-panel.js';
import { QueuePicker } from '../../features/queues/queue-picker.js';
import { defaultValues, type ConfigurationValues } from './queue-form-values.js';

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

const Fields = ({ children }: { readonly children: ReactNode }) => (
  <SimpleGrid cols={2} spacing="sm">
    {children}
  </SimpleGrid>
);

const FieldGroup = ({ title, children }: { readonly title: string; readonly children: ReactNode }) => (
  <fieldset className="form-part">
    <legend>{title}</legend>
    <Fields>{children}</Fields>
  </fieldset>
);

const defaults = defaultValues();

/** The texts of the fields at a path, in a fixed order. */
const textsAt = (values: unknown, [name, ...rest]: readonly string[]): unknown[] => {
  if (!isObject(values)) return [values];
  if (name !== undefined) return textsAt(values[name], rest);
  return Object.keys(values)
    .toSorted()
    .flatMap((key) => textsAt(values[key], []));
};

interface FieldFoldProps {
  readonly title: string;
  /** The fields that it holds, or their parents. */
  readonly names: readonly Field[];
  readonly children: ReactNode;
}

const FieldFold = ({ title, names, children }: FieldFoldProps) => {
  const { control, getFieldState } = useFormContext<ConfigurationValues>();
  const formState = useFormState({ control });
  const values = useWatch({ control });
  const textsIn = (source: unknown) => JSON.stringify(names.map((name) => textsAt(source, name.split('.'))));
  return (
    <FormFold
      title={title}
      isChanged={textsIn(values) !== textsIn(defaults)}
      hasError={names.some((name) => getFieldState(name, formState).invalid)}
    >
      {children}
    </FormFold>
  );
};

const orderings = [
  { value: 'scheduled', label: 'earliest first' },
  { value: 'fair', label: 'fair: threads take turns' },
];
const retryOrders = [
  { value: 'compete', label: 'may be overtaken' },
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
  { value: 'retain', label: 'kept for a restart' },
  { value: 'forward', label: 'forwarded to a queue' },
  { value: 'discard', label: 'discarded' },
];
const deadTaskStays = [
  { value: 'true', label: 'until restarted or deleted' },
  { value: 'false', label: 'for a limited time' },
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
    <TextField name={`${path}.rate.burst`} label="Burst" placeholder="0" />
  </FieldGroup>
);

const refunds = [
  { value: 'true', label: 'do not count as attempts' },
  { value: 'false', label: 'count as usual' },
];

const BreakerSettingFields = () => (
  <>
    <ChoiceField name="breaker.refundAttempts" label="Failures while the breaker is open" data={refunds} />
    <TextField
      name="breaker.failureRatio"
      label="Failure ratio"
      description="The breaker opens at this ratio, at most 1"
    />
    <TextField
      name="breaker.minAttempts"
      label="Minimum attempts"
      description="With fewer attempts, it stays closed"
    />
    <TextField name="breaker.windowMs" label="Window" description="How long an attempt counts" />
    <TextField name="breaker.probeEveryMs" label="Probe every" description="While the breaker is open" />
    <TextField name="breaker.rampMs" label="Ramp" description="Time to reach full speed after it closes" />
    <Textarea
      label="Error types"
      description="One per line"
      placeholder="all"
      autosize
      spellCheck={false}
      {...useField('breaker.errorTypes')}
    />
  </>
);

const BreakerFold = () => {
  const mode = useWatch<ConfigurationValues, 'breaker.mode'>({ name: 'breaker.mode' });
  return (
    <FieldFold title="Outages" names={[mode === 'on' ? 'breaker' : 'breaker.mode']}>
      <Fields>
        <ChoiceField name="breaker.mode" label="Breaker" data={['off', 'on']} />
        {mode === 'on' && <BreakerSettingFields />}
      </Fields>
    </FieldFold>
  );
};

const BackoffFold = () => {
  const type = useWatch<ConfigurationValues, 'backoff.type'>({ name: 'backoff.type' });
  return (
    <FieldFold title="Delays between retries" names={['backoff']}>
      <Fields>
        <ChoiceField name="backoff.type" label="Backoff" data={['exponential', 'fixed']} />
        <TextField name="backoff.initialMs" label={type === 'fixed' ? 'Delay' : 'First delay'} />
        <TextField name="backoff.maxMs" label="Maximum delay" />
        <TextField name="backoff.factor" label="Factor" />
        <TextField name="backoff.jitter" label="Jitter" description="Random part of a delay, 0 to 1" />
      </Fields>
    </FieldFold>
  );
};

const RetentionFold = () => {
  const mode = useWatch<ConfigurationValues, 'deadLetter.mode'>({ name: 'deadLetter.mode' });
  const keepsDead =
    useWatch<ConfigurationValues, 'retention.keepDead'>({ name: 'retention.keepDead' }) === 'true';
  const target = useController<ConfigurationValues, 'deadLetter.queue'>({ name: 'deadLetter.queue' });
  return (
    <FieldFold title="Dead and completed tasks" names={['deadLetter', 'retention']}>
      <Fields>
        <ChoiceField name="deadLetter.mode" label="Dead tasks are" data={deadLetterModes} />
        <QueuePicker
          {...target.field}
          label="Forwarded to"
          disabled={mode !== 'forward'}
          error={target.fieldState.error?.message}
        />
        <TextField name="retention.completedMs" label="Completed tasks are kept" />
        <ChoiceField name="retention.keepDead" label="Dead tasks stay" data={deadTaskStays} />
        <TextField
          name="retention.deadMs"
          label={keepsDead ? 'Restarted tasks are kept' : 'Dead tasks are kept'}
        />
        <TextField
          name="retention.cancelledMs"
          label="Cancelled tasks are kept"
          placeholder="as long as restarted ones"
        />
      </Fields>
    </FieldFold>
  );
};

const expiryEffects = [
  { value: 'die', label: 'dies' },
  { value: 'cancel', label: 'is cancelled' },
];

const ExpiryFold = () => (
  <FieldFold title="Expiry" names={['ttlMs', 'onExpiry']}>
    <Fields>
      <TextField
        name="ttlMs"
        label="Time to live"
        description="For new tasks; counts from the due time"
        placeholder="no limit"
      />
      <ChoiceField
        name="onExpiry"
        label="An expired task"
        description="Also for tasks with their own expiry"
        data={expiryEffects}
      />
    </Fields>
  </FieldFold>
);

const OrderFold = () => (
  <FieldFold
    title="Order and threads"
    names={['ordering', 'threadScope', 'inheritPriority', 'lookahead', 'dedupWindowMs']}
  >
    <Fields>
      <ChoiceField
        name="ordering"
        label="Order"
        description="Within a limit key. Keys always take turns"
        data={orderings}
      />
      <ChoiceField name="threadScope" label="Scope of thread ids" data={threadScopes} />
      <TextField name="dedupWindowMs" label="Dedup window" description="How long a dedupKey is kept" />
      <ChoiceField
        name="inheritPriority"
        label="Priority of a head"
        description="The head is the next task of a thread"
        data={headPriorities}
      />
      <TextField
        name="lookahead"
        label="Lookahead"
        description="Further tasks of the thread that a lease reserves; 0 for none"
      />
    </Fields>
  </FieldFold>
);

/** Sets the two fields that strict order consists of. */
const StrictOrderField = () => {
  const { control, setValue } = useFormContext<ConfigurationValues>();
  const [retryOrder, onDeath] = useWatch({ control, name: ['retryOrder', 'onDeath'] });
  return (
    <Checkbox
      label="Strict order"
      description="No task runs before the earlier tasks of its thread have completed. The thread waits for a task that is retried, and is held when a task dies."
      checked={retryOrder === 'block' && onDeath === 'hold'}
      onChange={({ currentTarget: { checked } }) => {
        setValue('retryOrder', checked ? 'block' : 'compete', { shouldDirty: true });
        setValue('onDeath', checked ? 'hold' : 'advance', { shouldDirty: true });
      }}
    />
  );
};

/** The fields of a queue's configuration: the common ones, then the others in folds. */
export const ConfigurationFields = () => (
  <>
    <Textarea label="Description" autosize minRows={1} {...useField('description')} />
    <Fields>
      <TextField
        name="maxAttempts"
        label="Attempts"
        description="Before a task is dead. Applies only to new tasks."
      />
      <TextField name="maxRunMs" label="Maximum run time" description="0 s for no limit" />
      <TextField
        name="keepaliveTimeoutMs"
        label="Keepalive timeout"
        description="How long a worker may be silent"
      />
    </Fields>
    <StrictOrderField />
    <Fields>
      <ChoiceField name="retryOrder" label="A retry" data={retryOrders} />
      <ChoiceField name="onDeath" label="A death" data={deathEffects} />
    </Fields>
    <div>
      <BackoffFold />
      <RetentionFold />
      <ExpiryFold />
      <OrderFold />
      <FieldFold title="Limits" names={['limits']}>
        <LimitFields title="Limits of the queue" path="limits" />
        <LimitFields title="Limits of each key" path="limits.perKey" />
        <FieldGroup title="Size of the queue">
          <TextField
            name="limits.maxLive"
            label="Maximum size"
            description="Enqueued and running tasks. A full queue refuses new ones."
            placeholder="no limit"
          />
        </FieldGroup>
      </FieldFold>
      <BreakerFold />
    </div>
  </>
);
