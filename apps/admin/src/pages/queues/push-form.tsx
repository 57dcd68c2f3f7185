import { SimpleGrid, Textarea, TextInput } from '@mantine/core';
import { SpoolProblem } from '@spool/client';
import { hiddenValue, type Queue } from '@spool/contracts';
import { useState } from 'react';
import { useConfigurePush } from '../../api/push.js';
import { PanelForm, useSchemaForm } from '../../components/form-panel.js';
import { SidePanel } from '../../components/page.js';
import { showSuccess } from '../../components/toasts.js';
import { fieldErrorOf, pushForm, pushValuesOf } from './push-form-values.js';
import { describeRefusal } from './queue-form.js';

const fieldErrorsOf = (error: Error | null) =>
  error instanceof SpoolProblem ? error.errors.map(fieldErrorOf) : [];

interface PushPanelProps {
  readonly queue: Queue;
  readonly onClose: () => void;
}

/** Sets or changes the push of a queue; refused when the queue was changed since the panel was opened. */
export const PushPanel = ({ queue, onClose }: PushPanelProps) => {
  const [{ name, version, push }] = useState(queue);
  const { form, field, submit } = useSchemaForm(pushForm, pushValuesOf(push));
  const configure = useConfigurePush(name, version, push);
  const save = submit((changed) =>
    configure.run(changed, {
      onSuccess: onClose,
      notify: () => showSuccess(`${name} pushes its tasks`),
      onError: (error) => {
        for (const { name: at, message } of fieldErrorsOf(error).toReversed())
          if (at !== null) form.setError(at, { message }, { shouldFocus: true });
      },
    }),
  );
  const placed = fieldErrorsOf(configure.error);
  const isAtFields = placed.length > 0 && placed.every(({ name: at }) => at !== null);
  return (
    <SidePanel label={`Push of ${name}`} title="Push" onClose={onClose}>
      <PanelForm
        submitLabel="Save"
        isBusy={configure.isPending}
        error={isAtFields ? null : configure.error}
        describe={describeRefusal}
        onSubmit={save}
        onClose={onClose}
      >
        <TextInput
          label="URL"
          description="Each task is posted here. SPOOL_PUSH_ALLOW must list its host or network."
          placeholder="https://shop.example/tasks"
          autoComplete="off"
          spellCheck={false}
          {...field('url')}
        />
        <SimpleGrid cols={2} spacing="sm">
          <TextInput label="Timeout" description="For a request and its response" {...field('timeoutMs')} />
          <TextInput label="Grace" description="For a handler that may still run" {...field('graceMs')} />
          <TextInput
            label="Concurrency"
            description="Requests at once, per replica"
            {...field('concurrency')}
          />
        </SimpleGrid>
        <Textarea
          label="Headers"
          description={`One per line. Saved values are never shown again; ${hiddenValue} keeps one.`}
          placeholder="Authorization: Bearer …"
          autosize
          minRows={3}
          autoComplete="off"
          spellCheck={false}
          {...field('headers')}
        />
      </PanelForm>
    </SidePanel>
  );
};
