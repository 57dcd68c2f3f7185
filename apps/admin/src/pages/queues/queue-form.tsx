import { TextInput } from '@mantine/core';
import { SpoolProblem } from '@spool/client';
import { queueName, settingsOfQueue, type Queue } from '@spool/contracts';
import { useEffect, useRef, useState } from 'react';
import { FormProvider, useFormContext, useWatch } from 'react-hook-form';
import { useConfigureQueue, useCreateQueue } from '../../api/queues.js';
import { PanelForm, useSchemaForm } from '../../features/changes/form-panel.js';
import { showSuccess } from '../../features/changes/toasts.js';
import { describeError } from '../../features/reads/query-result.js';
import { Forecast } from '../../features/task-actions/forecast.js';
import { afterSave } from '../../ui/forms/unsaved-edits.js';
import { keepUnshown } from '../../ui/forms/unshown-settings.js';
import { SidePanel } from '../../ui/page/page.js';
import { ConfigurationFields, type Field } from './queue-fields.js';
import {
  configurationForm,
  defaultValues,
  formValuesOf,
  type ConfigurationValues,
} from './queue-form-values.js';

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

export interface QueuePanelProps {
  readonly queue: Queue;
  readonly onClose: () => void;
}

/** Changes a queue's configuration; refused when it was changed since the panel was opened. */
export const ConfigurePanel = ({ queue, onClose }: QueuePanelProps) => {
  const { name, version } = queue;
  const stored = settingsOfQueue(queue);
  const fields = formValuesOf(stored);
  const { form, submit } = useSchemaForm(configurationForm, fields);
  const [openedVersion] = useState(version);
  const configure = useConfigureQueue(name, openedVersion);
  const save = submit((configuration) =>
    configure.run(keepUnshown(configuration, stored, fields), {
      onSuccess: afterSave(onClose),
      notify: () => showSuccess(`Changed ${name}`),
      onError: (error) =>
        fieldErrorsOf(error).forEach(({ name: field, message }) => form.setError(field, { message })),
    }),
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
      { onSuccess: afterSave(() => onCreated(name)), notify: () => showSuccess(`Created ${name}`) },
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
