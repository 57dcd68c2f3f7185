import { Input, SimpleGrid, Textarea, TextInput } from '@mantine/core';
import { hiddenValue } from '@spool/contracts';
import { useState } from 'react';
import { useWatch, type UseFormRegisterReturn } from 'react-hook-form';
import { useConfigurePush } from '../../api/push.js';
import { useMissingAdministration } from '../../api/session.js';
import { PanelForm } from '../../features/changes/form-panel.js';
import { issuesOfProblem, useSchemaForm } from '../../features/changes/schema-form.js';
import { showSuccess } from '../../features/changes/toasts.js';
import { CopyText } from '../../ui/buttons/buttons.js';
import { afterSave } from '../../ui/forms/unsaved-edits.js';
import { SidePanel } from '../../ui/page/page.js';
import { atPushField, newPushForm, newSigningSecret, pushForm, pushValuesOf } from './push-form-values.js';
import type { QueuePanelProps } from './queue-form.js';

const issuesOf = (error: Error) => issuesOfProblem(error).map(atPushField);

interface SecretFieldProps {
  readonly isNew: boolean;
  readonly value: string;
  readonly field: UseFormRegisterReturn & { readonly error: string | undefined };
}

const SecretField = ({ isNew, value, field }: SecretFieldProps) => (
  <div>
    <Textarea
      label="Signing secret"
      description={
        isNew
          ? 'Give this secret to the receiver before you save, because deliveries begin at once. You can also paste a secret that the receiver already has.'
          : 'Leave the field empty to keep the secret. After a change, Spool also signs with the previous secret for one day.'
      }
      autosize
      autoComplete="off"
      spellCheck={false}
      styles={{ input: { fontFamily: 'var(--mono)', wordBreak: 'break-all' } }}
      mb={isNew ? 6 : 0}
      {...field}
    />
    {isNew && <CopyText text={value.trim()} label="Copy secret" />}
  </div>
);

/** Sets or changes the push of a queue; refused when the queue was changed since the panel was opened. */
export const PushPanel = ({ queue, onClose }: QueuePanelProps) => {
  const [{ name, version, push }] = useState(queue);
  const isNew = push === null;
  const [values] = useState(() => ({ ...pushValuesOf(push), secret: isNew ? newSigningSecret() : '' }));
  const { form, field, submit, refusals } = useSchemaForm(isNew ? newPushForm : pushForm, values, issuesOf);
  const secret = useWatch({ control: form.control, name: 'secret' });
  const configure = useConfigurePush(name, version, push);
  const save = submit((changed) =>
    configure.run(changed, {
      onSuccess: afterSave(onClose),
      notify: () => showSuccess(`${name} pushes its tasks`),
    }),
  );
  return (
    <SidePanel label={`Push of ${name}`} title="Push" onClose={onClose}>
      <PanelForm
        submitLabel="Save"
        isBusy={configure.isPending}
        refusals={refusals}
        error={configure.error}
        missingPermission={useMissingAdministration()}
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
        <SecretField isNew={isNew} value={secret} field={field('secret')} />
        <SimpleGrid cols={2} spacing="sm">
          <TextInput label="Timeout" description="The longest a handler may take" {...field('timeoutMs')} />
          <TextInput label="Grace" description="Extra time for a late handler" {...field('graceMs')} />
        </SimpleGrid>
        <Input.Description>
          After a timeout, a broken connection or a gateway’s error, the handler may still run. The thread
          therefore waits until the timeout and the grace have both passed, counted from the start of the
          request.
        </Input.Description>
        <SimpleGrid cols={2} spacing="sm">
          <TextInput
            label="Concurrency"
            description="Requests at once, per replica"
            {...field('concurrency')}
          />
        </SimpleGrid>
        <Textarea
          label="Headers"
          description={`One per line. Saved values are never shown again. Leave ${hiddenValue} in place to keep a value.`}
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
