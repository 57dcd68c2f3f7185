/** The dialogs that pause a limit key, or give it its own limits. */
import { Checkbox, NativeSelect, SimpleGrid, Stack, TextInput } from '@mantine/core';
import { SpoolProblem } from '@spool/client';
import {
  describeAuthor,
  describeKeyPause,
  keyLimitsRequest,
  type KeyOverride,
  limitKey as limitKeySchema,
  limits,
  queueName,
} from '@spool/contracts';
import { type ReactNode, useState } from 'react';
import { useController, useWatch } from 'react-hook-form';
import { z } from 'zod';
import { UnusualOutcome } from '../../api/lost-answers.js';
import { useAllOverrides, usePauseKey, useSetKeyLimits } from '../../api/overrides.js';
import { useQueue } from '../../api/queues.js';
import { DialogForm } from '../../ui/buttons/buttons.js';
import { durationChoices, formatTime, minuteMs } from '../../ui/format.js';
import { openDialog } from '../../ui/page/dialogs.js';
import { RelativeTime, useZone, zoneName } from '../../ui/time/time.js';
import { FormFailure } from '../changes/form-failure.js';
import { useSchemaForm } from '../changes/schema-form.js';
import { showSuccess } from '../changes/toasts.js';
import { limit, limitValuesOf } from '../queues/limit-values.js';
import { QueuesPicker } from '../queues/queue-picker.js';
import { AuthoredText } from '../reads/authored-text.js';
import { describeError } from '../reads/query-result.js';
import { describeKeyLimit, differsFromPerKey } from './override-text.js';

const endless = { value: 'endless', label: 'until somebody ends it' };
const durations = [{ value: String(15 * minuteMs), label: '15 minutes' }, ...durationChoices];

/** The choices of an end. The first has the empty value, and keeps the present end if there is one. */
const useEndChoices = (until: string | null) => {
  const zone = zoneName(useZone());
  return until === null
    ? [{ ...endless, value: '' }, ...durations]
    : [{ value: '', label: `as before, until ${formatTime(until, zone)}` }, endless, ...durations];
};

const terms = {
  forMs: z.string().transform((text) => (text === '' || text === endless.value ? undefined : Number(text))),
  reason: z
    .string()
    .max(limits.reasonCharacters)
    .transform((text) => text || undefined),
};
const reasonField = {
  label: 'Reason',
  description: 'Shown to every operator; optional',
  autoComplete: 'off',
};

/** The dialog asks for the key only if it was opened without one. */
const keyField = { label: 'Limit key', autoComplete: 'off', spellCheck: false, 'data-autofocus': true };

const takeFocus = (element: HTMLElement | null): void => element?.focus();

const Failure = ({ children }: { readonly children: ReactNode }) => (
  <p className="form-failure" role="alert" tabIndex={-1} ref={takeFocus}>
    {children}
  </p>
);

const pauseForm = z.object({
  limitKey: limitKeySchema,
  queues: z.array(queueName).min(1, 'Choose at least one queue.'),
  shorten: z.boolean(),
  ...terms,
});

interface PauseKeyProps {
  readonly limitKey: string;
  readonly queues: readonly string[];
  readonly onClose: () => void;
}

const queuesOf = (overrides: readonly KeyOverride[]): string =>
  overrides.map(({ queue }) => queue).join(', ');

const PresentPause = ({ queue, limitKey, pause }: KeyOverride) =>
  pause !== null && (
    <p className="dialog-text">
      <AuthoredText text={`Key ${describeKeyPause(limitKey, queue, pause)}.`} /> That pause{' '}
      {pause.until === null ? (
        'has no end'
      ) : (
        <>
          ends <RelativeTime at={pause.until} />
        </>
      )}
      .
    </p>
  );

const hasReason = ({ pause }: KeyOverride): boolean => Boolean(pause?.reason);

/** The pauses that a key has in the chosen queues. The dialog shows them, and its request names them. */
const usePresentPauses = (limitKey: string, queues: readonly string[]) => {
  const present = (useAllOverrides(limitKey).data?.items ?? []).filter(
    (one) => one.pause !== null && queues.includes(one.queue),
  );
  const shownIn = (queue: string) => present.find((one) => one.queue === queue) ?? { queue, pause: null };
  return { present, shownIn };
};

const PauseKeyForm = ({ limitKey, queues, onClose }: PauseKeyProps) => {
  const { form, field, submit, refusals } = useSchemaForm(pauseForm, {
    limitKey,
    queues: [...queues],
    shorten: false,
    forMs: '',
    reason: '',
  });
  const chosen = useController({ control: form.control, name: 'queues' });
  const [forMs, typedKey] = useWatch({ control: form.control, name: ['forMs', 'limitKey'] });
  const { present, shownIn } = usePresentPauses(limitKey || typedKey.trim(), chosen.field.value);
  const { run, isPending, data, error: failure } = usePauseKey();
  const { kept = [], refused = [] } = data ?? {};
  const duration = durations.find(({ value }) => value === forMs)?.label;
  const lasting = duration === undefined ? endless.label : `for ${duration}`;
  const pause = submit(({ queues: named, ...values }) =>
    run(
      { ...values, shown: named.map(shownIn) },
      {
        onSuccess: ({ paused }) => paused.length === named.length && onClose(),
        notify: ({ paused }) =>
          paused.length > 0 && showSuccess(`Paused key ${values.limitKey} in ${queuesOf(paused)} ${lasting}`),
      },
    ),
  );
  return (
    <DialogForm submitLabel="Pause key" isBusy={isPending} onSubmit={pause}>
      <p className="dialog-text">
        Workers get no old or new task with this key until it is resumed. Running tasks continue, and so do
        the tasks of other keys.
      </p>
      <Stack gap="sm">
        {limitKey === '' && <TextInput {...keyField} {...field('limitKey')} />}
        <QueuesPicker
          label="Queues"
          value={chosen.field.value}
          error={chosen.fieldState.error?.message}
          onChange={chosen.field.onChange}
        />
        {present.map((one) => (
          <PresentPause key={one.queue} {...one} />
        ))}
        <NativeSelect label="Lasts" data={useEndChoices(null)} {...field('forMs')} />
        {duration !== undefined && present.length + kept.length > 0 && (
          <Checkbox label={`Shorten a longer pause to ${duration}`} {...form.register('shorten')} />
        )}
        <TextInput
          {...reasonField}
          placeholder={present.some(hasReason) ? 'the present reason' : undefined}
          data-autofocus
          {...field('reason')}
        />
        {kept.length > 0 && (
          <Failure>Nothing changed in {queuesOf(kept)}, where the key already has a longer pause.</Failure>
        )}
        {refused.map(({ queue, error }) => (
          <Failure key={queue}>
            {error instanceof UnusualOutcome ? `${queue}:` : `The key was not paused in ${queue}.`}{' '}
            {describeError(error)}
          </Failure>
        ))}
        <FormFailure refusals={refusals} error={failure} />
      </Stack>
    </DialogForm>
  );
};

/** Asks in which queues and for how long to pause a key. With an empty key, it also asks for the key. */
export const askToPauseKey = (limitKey: string, queues: readonly string[]): void =>
  openDialog({
    title: limitKey === '' ? 'Pause a key' : `Pause key ${limitKey}`,
    render: (close) => <PauseKeyForm limitKey={limitKey} queues={queues} onClose={close} />,
  });

const limitsForm = z
  .object({ limitKey: z.string(), ...limit.shape, ...terms })
  .refine(({ maxInProgress, rate }) => (maxInProgress ?? rate) !== undefined, {
    path: ['maxInProgress'],
    message: 'Enter this limit, a rate or both.',
  })
  .transform((values): unknown => values)
  .pipe(keyLimitsRequest);

interface KeyLimitsProps extends Pick<KeyOverride, 'queue' | 'limitKey' | 'limits'> {
  readonly onClose: () => void;
}

/** Says what applies when temporary limits end, because that is not what they have replaced. */
const AfterEnd = ({ queue, limits: present }: Pick<KeyOverride, 'queue' | 'limits'>) => {
  const ofQueue = useQueue(queue).data?.limits;
  if (ofQueue === undefined) return null;
  return (
    <output className="dialog-text">
      Afterwards, the queue’s setting for each key applies: {describeKeyLimit(ofQueue.perKey)}.
      {present !== null &&
        differsFromPerKey(present, ofQueue.perKey) &&
        ` The key’s present limits (${describeKeyLimit(present)}) do not return.`}
    </output>
  );
};

const describeNotSet = (error: Error): string => `The limits were not set. ${describeError(error)}`;

const PresentLimits = (present: NonNullable<KeyOverride['limits']>) => (
  <p className="dialog-text">
    <AuthoredText
      text={`The key is now limited to ${describeKeyLimit(present)}, ${describeAuthor(present)}.`}
    />
  </p>
);

/**
 * The limits that a key has now, and those that the request names. The fields begin with the limits of a row, so the
 * first request names those, even if a colleague's limits have appeared above the fields. A refusal points to them.
 */
const useSeenLimits = (
  { queue, limitKey, limits: given }: Omit<KeyLimitsProps, 'onClose'>,
  typedKey: string,
) => {
  const { data, isLoading } = useAllOverrides(limitKey || typedKey);
  const [namesPresent, setNamesPresent] = useState(limitKey === '');
  const present =
    data === undefined ? given : (data.items.find((one) => one.queue === queue)?.limits ?? null);
  const showPresent = (error: Error) => {
    if (error instanceof SpoolProblem && error.code === 'conflict') setNamesPresent(true);
  };
  return { present, seen: namesPresent ? present : given, isLoading, showPresent };
};

const KeyLimitsForm = ({ queue, limitKey, limits: given, onClose }: KeyLimitsProps) => {
  const values = { limitKey, ...limitValuesOf(given ?? {}), forMs: '', reason: given?.reason ?? '' };
  const { form, field, submit, refusals } = useSchemaForm(limitsForm, values);
  const [forMs, typedKey] = useWatch({ control: form.control, name: ['forMs', 'limitKey'] });
  const { present, seen, isLoading, showPresent } = useSeenLimits(
    { queue, limitKey, limits: given },
    typedKey.trim(),
  );
  // Limits that end while the dialog is open keep their past end, which the service refuses. They must not become endless.
  const presentEnd = (present ?? given)?.until ?? null;
  const until = forMs === '' ? presentEnd : null;
  const hasEnd = until !== null || durations.some(({ value }) => value === forMs);
  const { run, isPending, error } = useSetKeyLimits(queue);
  const save = submit((request) =>
    run(
      { ...request, until, seen },
      {
        onSuccess: onClose,
        onError: showPresent,
        notify: () => showSuccess(`Limited key ${request.limitKey} in ${queue}`),
      },
    ),
  );
  return (
    <DialogForm
      submitLabel="Set limits"
      isBusy={isPending || (isLoading && present === null)}
      onSubmit={save}
    >
      <p className="dialog-text">
        For this key, these limits replace the limits that {queue} has for each key. Higher limits than those
        need the permission “admin”.
      </p>
      <Stack gap="sm">
        {limitKey === '' && <TextInput {...keyField} {...field('limitKey')} />}
        {present !== null && <PresentLimits {...present} />}
        <SimpleGrid cols={2} spacing="sm">
          <TextInput
            label="Tasks in progress"
            placeholder="as for each key"
            data-autofocus
            {...field('maxInProgress')}
          />
          <TextInput label="Dequeues in a period" placeholder="as for each key" {...field('rate.tasks')} />
          <TextInput label="Period" {...field('rate.perMs')} />
          <TextInput label="Burst" placeholder="0" {...field('rate.burst')} />
        </SimpleGrid>
        <NativeSelect label="Lasts" data={useEndChoices(presentEnd)} {...field('forMs')} />
        {hasEnd && <AfterEnd queue={queue} limits={present} />}
        <TextInput {...reasonField} {...field('reason')} />
        <FormFailure refusals={refusals} error={error} describe={describeNotSet} />
      </Stack>
    </DialogForm>
  );
};

/** Asks for the own limits of a key. With an empty key, it also asks for the key. */
export const askToLimitKey = (key: Omit<KeyLimitsProps, 'onClose'>): void =>
  openDialog({
    title: key.limitKey === '' ? 'Limit a key' : `Limit key ${key.limitKey}`,
    render: (close) => <KeyLimitsForm {...key} onClose={close} />,
  });
