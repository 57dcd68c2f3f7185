import { NativeSelect, TextInput } from '@mantine/core';
import { healthProblemKind, newAlertSilence } from '@spool/contracts';
import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import { useCreateSilence } from '../../api/alerts.js';
import { useMissingAdministration } from '../../api/session.js';
import { PanelForm } from '../../features/changes/form-panel.js';
import { useSchemaForm } from '../../features/changes/schema-form.js';
import { showSuccess } from '../../features/changes/toasts.js';
import { UnmatchedQueues } from '../../features/queues/queues-field.js';
import { durationChoices, hourMs } from '../../ui/format.js';
import { afterSave } from '../../ui/forms/unsaved-edits.js';
import { SidePanel } from '../../ui/page/page.js';

const silenceForm = z
  .object({ queue: z.string().trim(), kind: z.string(), durationMs: z.string(), reason: z.string().trim() })
  .transform(({ queue, kind, durationMs, reason }): unknown => ({
    queue,
    kind: kind || undefined,
    durationMs: Number(durationMs),
    reason: reason || undefined,
  }))
  .pipe(newAlertSilence);

interface SilencePanelProps {
  readonly queue: string;
  readonly kind: string | undefined;
  readonly onClose: () => void;
}

export const SilencePanel = ({ queue, kind = '', onClose }: SilencePanelProps) => {
  const { form, field, submit, refusals } = useSchemaForm(silenceForm, {
    queue,
    kind,
    durationMs: String(hourMs),
    reason: '',
  });
  const { run, isPending, error } = useCreateSilence();
  return (
    <SidePanel label="Silence alerts" title="Silence alerts" onClose={onClose}>
      <PanelForm
        submitLabel="Silence"
        missingPermission={useMissingAdministration()}
        isBusy={isPending}
        refusals={refusals}
        error={error}
        onClose={onClose}
        onSubmit={submit((silence) =>
          run(silence, {
            onSuccess: afterSave(onClose),
            notify: () => showSuccess('The alerts are silenced'),
          }),
        )}
      >
        <TextInput
          label="Queue"
          description="A name, or a pattern such as shop-*"
          autoComplete="off"
          {...field('queue')}
        />
        <UnmatchedQueues text={useWatch({ control: form.control, name: 'queue' })} />
        <NativeSelect
          label="Kind of problem"
          data={[{ value: '', label: 'every kind' }, ...healthProblemKind.options]}
          {...field('kind')}
        />
        <NativeSelect label="Lasts" data={durationChoices} {...field('durationMs')} />
        <TextInput label="Reason" description="Optional" autoComplete="off" {...field('reason')} />
      </PanelForm>
    </SidePanel>
  );
};
