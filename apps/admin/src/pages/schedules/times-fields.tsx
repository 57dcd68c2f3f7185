import { Button, Group, NativeSelect, SimpleGrid, TextInput } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { SpoolProblem } from '@spool/client';
import { limits, type Schedule } from '@spool/contracts';
import { useId, useMemo } from 'react';
import { useFieldArray, useFormContext, useWatch, type FieldPath } from 'react-hook-form';
import { z } from 'zod';
import { useTimesPreview } from '../../api/schedules.js';
import { describeAtField, inConsoleWords } from '../../features/reads/console-words.js';
import { describeError } from '../../features/reads/query-result.js';
import { IsolatedText } from '../../ui/text/text.js';
import { useZone, zoneName } from '../../ui/time/time.js';
import { newSpec, specForm, windowForm, type ScheduleValues } from './schedule-form-values.js';
import { describeSpec, formatDueTime, zoneOf } from './schedule-text.js';

const typingPauseMs = 300;
const shownTimes = 5;

/** The next times of what has been typed, after a pause in the typing. */
const useTypedTimes = (stored: Schedule | undefined) => {
  const zone = useZone();
  const { control } = useFormContext<ScheduleValues>();
  const [specs, startAt, endAt] = useWatch({ control, name: ['specs', 'startAt', 'endAt'] });
  const typed = JSON.stringify({ specs, startAt, endAt });
  const [settled] = useDebouncedValue(typed, typingPauseMs);
  const request = useMemo(
    () =>
      windowForm(stored, zone)
        .extend({ specs: z.array(specForm) })
        .safeParse(JSON.parse(settled)).data,
    [settled, stored, zone],
  );
  const { data, error } = useTimesPreview(request);
  const issues = error instanceof SpoolProblem ? error.errors : [];
  return {
    request,
    preview: data,
    failure:
      error === null || issues.some(({ path }) => path.startsWith('/specs/')) ? null : describeError(error),
    issueAt: (name: string): string | undefined =>
      typed === settled
        ? issues.filter(({ path }) => path === `/${name.replaceAll('.', '/')}`).map(describeAtField)[0]
        : undefined,
  };
};

type TypedTimes = ReturnType<typeof useTypedTimes>;

const NextTimes = ({ request, preview, failure }: TypedTimes) => {
  const viewersZone = zoneName(useZone());
  if (failure !== null) return <p className="form-failure">{failure}</p>;
  if (request === undefined || preview === undefined)
    return <p className="faint">The next times appear here.</p>;
  const cronZone = zoneOf(request);
  const zone = cronZone ?? viewersZone;
  return (
    <>
      <p>
        <IsolatedText text={request.specs.map(describeSpec).join('; ')} />
      </p>
      {preview.warnings?.map((warning) => (
        <p key={warning} className="form-note">
          {inConsoleWords(warning)}
        </p>
      ))}
      {preview.items.length === 0 && <p className="form-note">The schedule has no future runs.</p>}
      <ol>
        {preview.items.slice(0, shownTimes).map(({ dueAt }) => (
          <li key={dueAt}>
            {formatDueTime(dueAt, zone)} {cronZone === null && zone}
            {zone !== viewersZone && (
              <span className="faint">
                {' '}
                · {formatDueTime(dueAt, viewersZone)} {viewersZone}
              </span>
            )}
          </li>
        ))}
      </ol>
    </>
  );
};

interface SpecFieldsProps extends Pick<TypedTimes, 'issueAt'> {
  readonly index: number;
  readonly zonesId: string;
}

const kinds = [
  { value: 'cron', label: 'By a cron expression' },
  { value: 'every', label: 'At an interval' },
];

const SpecFields = ({ index, zonesId, issueAt }: SpecFieldsProps) => {
  const { control, register, getFieldState, formState } = useFormContext<ScheduleValues>();
  const kind = useWatch({ control, name: `specs.${index}.kind` });
  const field = (name: FieldPath<ScheduleValues>) => ({
    ...register(name),
    error: getFieldState(name, formState).error?.message ?? issueAt(name),
    autoComplete: 'off',
    spellCheck: false,
  });
  return (
    <>
      <NativeSelect label="Repeats" data={kinds} {...register(`specs.${index}.kind`)} />
      {kind === 'every' ? (
        <TextInput
          key="every"
          label="Every"
          description="Such as 90 s or 6 h"
          {...field(`specs.${index}.everyMs`)}
        />
      ) : (
        <SimpleGrid cols={{ base: 1, xs: 2 }} spacing="sm">
          <TextInput
            label="Expression"
            description="Minute, hour, day, month, weekday"
            placeholder="30 2 * * *"
            classNames={{ input: 'json-input' }}
            {...field(`specs.${index}.cron`)}
          />
          <TextInput
            label="Time zone"
            description="Of the expression"
            list={zonesId}
            {...field(`specs.${index}.timeZone`)}
          />
        </SimpleGrid>
      )}
    </>
  );
};

/** When a schedule runs: its expressions and intervals, in words, and the next times that they give. */
export const TimesFields = ({ stored }: { readonly stored: Schedule | undefined }) => {
  const { control } = useFormContext<ScheduleValues>();
  const { fields, append, remove } = useFieldArray({ control, name: 'specs' });
  const times = useTypedTimes(stored);
  const zonesId = useId();
  const zones = useMemo(() => [...new Set(['UTC', ...Intl.supportedValuesOf('timeZone')])], []);
  return (
    <>
      {fields.map(({ id }, index) => (
        <fieldset key={id} className="form-part">
          <legend>{fields.length === 1 ? 'Times' : `Times ${index + 1}`}</legend>
          <SpecFields index={index} zonesId={zonesId} issueAt={times.issueAt} />
          <Group gap="xs">
            {index === fields.length - 1 && fields.length < limits.scheduleSpecs && (
              <Button variant="default" size="xs" onClick={() => append(newSpec())}>
                Add more times
              </Button>
            )}
            {fields.length > 1 && (
              <Button
                variant="default"
                size="xs"
                aria-label={`Remove times ${index + 1}`}
                onClick={() => remove(index)}
              >
                Remove
              </Button>
            )}
          </Group>
        </fieldset>
      ))}
      <datalist id={zonesId}>
        {zones.map((zone) => (
          <option key={zone}>{zone}</option>
        ))}
      </datalist>
      <section className="next-times" aria-label="Next times" aria-live="polite">
        <NextTimes {...times} />
      </section>
    </>
  );
};
