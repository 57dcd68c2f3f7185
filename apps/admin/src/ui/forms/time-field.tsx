import { TextInput, type TextInputProps } from '@mantine/core';
import { useLayoutEffect, useRef, useState, type SyntheticEvent } from 'react';

/** The text of a date field: empty for no time, and null while it is not a whole time. */
export type TypedTime = string | null;

/** What a date field says while it is not a whole time. */
export const incompleteTimeText = 'Complete the date and the time.';
const outOfRangeText = 'The year must be from 1971 to 9998.';

interface TimeFieldProps extends Omit<TextInputProps, 'value' | 'defaultValue' | 'onChange' | 'type'> {
  readonly value: TypedTime;
  readonly onChange: (value: TypedTime) => void;
}

const typedIn = ({ value, validity }: HTMLInputElement): TypedTime =>
  validity.valid || (validity.valueMissing && !validity.badInput) ? value : null;

/** The browser leaves out the seconds when they are zero. */
const isSameTime = (left: TypedTime, right: TypedTime): boolean =>
  left === right || left === `${right}:00` || right === `${left}:00`;

/**
 * A field for a date and a time, which is marked while it is half typed. The browser reports such a field as empty and
 * sends no change, so it is also read after each key. React does not control it, because a write erases the typed parts.
 */
export const TimeField = ({ value, onChange, error, onBlur, ...input }: TimeFieldProps) => {
  const field = useRef<HTMLInputElement>(null);
  const [initial] = useState(value ?? '');
  const [issue, setIssue] = useState(incompleteTimeText);
  useLayoutEffect(() => {
    if (field.current !== null && value !== null && !isSameTime(typedIn(field.current), value))
      field.current.value = value;
  }, [value]);
  const read = ({ currentTarget }: SyntheticEvent<HTMLInputElement>): void => {
    const typed = typedIn(currentTarget);
    const { rangeUnderflow, rangeOverflow } = currentTarget.validity;
    setIssue(rangeUnderflow || rangeOverflow ? outOfRangeText : incompleteTimeText);
    if (!isSameTime(typed, value)) onChange(typed);
  };
  return (
    <TextInput
      {...input}
      ref={field}
      type="datetime-local"
      step={input.step ?? 1}
      min="1971-01-01T00:00"
      max="9998-12-31T23:59:59"
      defaultValue={initial}
      error={value === null ? issue : error}
      onInput={read}
      onKeyUp={read}
      onBlur={(event) => {
        read(event);
        onBlur?.(event);
      }}
    />
  );
};
