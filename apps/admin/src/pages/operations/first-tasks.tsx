import { TextInput } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { limits } from '@spool/contracts';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { optionalInteger, typingPauseMs } from './bulk-action-form.js';

const schema = optionalInteger(limits.pickedTasks);

/** The limit of a restart. Nothing may start unless `isApplied`, because `count` is then not what the field shows. */
export const useFirstTasks = (ofAddress = '') => {
  const navigate = useNavigate();
  const [text, setText] = useState(ofAddress);
  // The address keeps the limit, so that Back does not offer all the tasks instead.
  const change = (typed: string): void => {
    setText(typed);
    void navigate({ to: '.', search: (before) => ({ ...before, first: typed || undefined }), replace: true });
  };
  const [settled] = useDebouncedValue(text, typingPauseMs);
  const error = schema.safeParse(text).error?.issues[0]?.message;
  const digits = schema.safeParse(settled).data ?? '';
  return {
    count: digits === '' ? undefined : Number(digits),
    isApplied: text === settled && error === undefined,
    isChanged: text !== '',
    hasError: error !== undefined,
    field: (
      <TextInput
        className="first-tasks"
        label="Only the first"
        description="How many tasks to restart. Spool takes those that ran first."
        placeholder="all"
        inputMode="numeric"
        value={text}
        error={error}
        onChange={(event) => change(event.currentTarget.value)}
      />
    ),
  };
};
