import { TextInput } from '@mantine/core';
import { SpoolProblem } from '@spool/client';
import { queueName, settingsOfQueue, type Queue } from '@spool/contracts';
import { useEffect, useState } from 'react';
import { FormProvider, useFormContext, useWatch } from 'react-hook-form';
import { z } from 'zod';
import { useConfigureQueue, useCreateQueue } from '../../api/queues.js';
import { useMissingPermission } from '../../api/session.js';
import { PanelForm } from '../../features/changes/form-panel.js';
import { issuesOfProblem, useSchemaForm } from '../../features/changes/schema-form.js';
import { showSuccess } from '../../features/changes/toasts.js';
import { Forecast } from '../../features/task-actions/forecast.js';
import { afterSave } from '../../ui/forms/unsaved-edits.js';
import { keepUnshown } from '../../ui/forms/unshown-settings.js';
import { SidePanel } from '../../ui/page/page.js';
import { ConfigurationFields } from './queue-fields.js';
import {
  configurationForm,
  defaultValues,
  formValuesOf,
  type ConfigurationValues,
} from './queue-form-values.js';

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
  const { form, submit, refusals } = useSchemaForm(configurationForm, fields);
  const [openedVersion] = useState(version);
  const configure = useConfigureQueue(name, openedVersion, stored.retention);
  const save = submit((configuration) =>
    configure.run(keepUnshown(configuration, stored, fields), {
      onSuccess: afterSave(onClose),
      notify: () => showSuccess(`Changed ${name}`),
    }),
  );
  return (
    <SidePanel label={`Configuration of ${name}`} title="Configuration" onClose={onClose}>
      <PanelForm
        submitLabel="Save"
        isBusy={configure.isPending}
        refusals={refusals}
        error={configure.error}
        missingPermission={useMissingPermission('admin')}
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

const newQueueForm = z.object({ name: queueName }).and(configurationForm);

const issuesOfNewQueue = (error: Error) =>
  error instanceof SpoolProblem && error.code === 'precondition_failed'
    ? [{ path: '/name', message: 'The queue exists already.' }]
    : issuesOfProblem(error);

/** Creates a queue. */
export const CreatePanel = ({ onClose, onCreated }: CreatePanelProps) => {
  const { form, field, submit, refusals } = useSchemaForm(
    newQueueForm,
    { name: '', ...defaultValues() },
    issuesOfNewQueue,
  );
  const { setFocus } = form;
  useEffect(() => setFocus('name'), [setFocus]);
  const nameField = field('name');
  const create = useCreateQueue();
  const save = submit(({ name, ...configuration }) =>
    create.run(
      { name, configuration },
      { onSuccess: afterSave(() => onCreated(name)), notify: () => showSuccess(`Created ${name}`) },
    ),
  );
  return (
    <SidePanel label="Create a queue" title="Create a queue" onClose={onClose}>
      <PanelForm
        submitLabel="Create queue"
        missingPermission={useMissingPermission('admin')}
        isBusy={create.isPending}
        refusals={refusals}
        error={create.error}
        onSubmit={save}
        onClose={onClose}
      >
        <TextInput
          label="Name"
          autoComplete="off"
          spellCheck={false}
          {...nameField}
          // The field has the focus at first. Its message would move the control that is being clicked.
          onBlur={(event) => event.currentTarget.value !== '' && void nameField.onBlur(event)}
        />
        <FormProvider {...form}>
          <ConfigurationFields />
        </FormProvider>
      </PanelForm>
    </SidePanel>
  );
};
