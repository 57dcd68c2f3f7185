import { NativeSelect, TextInput } from '@mantine/core';
import { useDebouncedCallback } from '@mantine/hooks';
import { useEffect, useState } from 'react';
import { fromDateField, startOfDay, toDateField, type TimeZone } from '../format.js';
import { useNow, useZone, zoneName } from '../time/time.js';
import { TimeField, type TypedTime } from './time-field.js';
import './filters.css';

const debounceMs = 300;

export interface FilterProps {
  readonly label: string;
  readonly value: string | undefined;
  readonly onChange: (value: string | undefined) => void;
}

interface TextFilterProps extends FilterProps {
  /** For a name that can have spaces at its ends. Any other text is trimmed. */
  readonly keepsSpaces?: boolean;
}

/** A text filter. It is applied when the typing pauses, and before a button acts on the filter. */
export const TextFilter = ({ label, value = '', onChange, keepsSpaces = false }: TextFilterProps) => {
  const textOf = (typed: string): string => (keepsSpaces ? typed : typed.trim());
  const [draft, setDraft] = useState(value);
  const [seen, setSeen] = useState(value);
  const commit = useDebouncedCallback((typed: string) => {
    const text = textOf(typed);
    setSeen(text);
    onChange(text === '' ? undefined : text);
  }, debounceMs);
  if (value !== seen) {
    setSeen(value);
    if (textOf(draft) !== value) setDraft(value);
  }
  return (
    <TextInput
      label={label}
      value={draft}
      type="search"
      autoComplete="off"
      spellCheck={false}
      onChange={(event) => {
        setDraft(event.currentTarget.value);
        commit(event.currentTarget.value);
      }}
      onBlur={() => commit.flush()}
    />
  );
};

interface TimeFilterProps extends FilterProps {
  /** What is wrong with a whole time. */
  readonly issue?: string | undefined;
  /** Reports whether the field is half typed. The filter then has its previous value, which the field does not show. */
  readonly onIncomplete?: (isIncomplete: boolean) => void;
}

/** A filter by time in the selected zone. Its value is in UTC, so that a link means the same in every zone. */
export const TimeFilter = ({ label, value, onChange, issue, onIncomplete }: TimeFilterProps) => {
  const zone = useZone();
  const applied = value === undefined || Number.isNaN(Date.parse(value)) ? '' : toDateField(value, zone);
  // The address follows the typing with a delay, so the field keeps its own text while it has the focus.
  const [draft, setDraft] = useState<{ readonly typed: TypedTime } | null>(null);
  const [hasFocus, setHasFocus] = useState(false);
  const [seen, setSeen] = useState(applied);
  if (applied !== seen) {
    setSeen(applied);
    if (!hasFocus) setDraft(null);
  }
  const isIncomplete = draft?.typed === null;
  useEffect(() => onIncomplete?.(isIncomplete), [onIncomplete, isIncomplete]);
  return (
    <TimeField
      label={`${label} (${zoneName(zone)})`}
      value={draft === null ? applied : draft.typed}
      error={issue}
      onChange={(typed) => {
        setDraft({ typed });
        if (typed !== null) onChange(typed === '' ? undefined : fromDateField(typed, zone));
      }}
      onFocus={() => setHasFocus(true)}
      onBlur={() => {
        setHasFocus(false);
        setDraft((before) => (before?.typed === null ? before : null));
      }}
    />
  );
};

/** The times between two others; undefined without a bound. */
export interface Span {
  readonly from: string | undefined;
  readonly to: string | undefined;
}

const spansOf = (zone: TimeZone, nowMs: number): Readonly<Record<string, Span>> => {
  const day = (daysAgo: number): string => startOfDay(nowMs, zone, daysAgo);
  return {
    Today: { from: day(0), to: undefined },
    Yesterday: { from: day(1), to: day(0) },
    'Last 7 days': { from: day(6), to: undefined },
    'Last 30 days': { from: day(29), to: undefined },
  };
};

const ownTimes = 'Custom';

interface SpanFilterProps extends Span {
  readonly onChange: (span: Span) => void;
}

/** A filter by whole days of the selected zone. */
export const SpanFilter = ({ from, to, onChange }: SpanFilterProps) => {
  const spans = spansOf(useZone(), useNow());
  const [chosen] = Object.entries(spans).find(([, span]) => span.from === from && span.to === to) ?? [];
  const own = from === undefined && to === undefined ? undefined : ownTimes;
  const names = [...Object.keys(spans), ...(chosen === undefined && own !== undefined ? [own] : [])];
  return (
    <ChoiceFilter
      label="Days"
      all="All"
      value={chosen ?? own}
      choices={names.map((name) => ({ value: name, label: name }))}
      onChange={(name) => onChange(spans[name ?? ''] ?? { from: undefined, to: undefined })}
    />
  );
};

interface ChoiceFilterProps extends FilterProps {
  readonly choices: readonly { readonly value: string; readonly label: string }[];
  readonly all: string;
}

/** A filter with a few values. */
export const ChoiceFilter = ({ label, value = '', onChange, choices, all }: ChoiceFilterProps) => (
  <NativeSelect
    label={label}
    value={value}
    data={[{ value: '', label: all }, ...choices]}
    onChange={(event) => {
      const selected = event.currentTarget.value;
      onChange(selected || undefined);
    }}
  />
);
