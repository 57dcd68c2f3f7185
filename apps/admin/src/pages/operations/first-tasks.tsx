import { TextInput } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { limits } from '@spool/contracts';
import { useState } from 'react';
import { optionalInteger, typingPauseMs } from './bulk-action-form.js';

const schema = optionalInteger(limits.pickedTasks);

/** The limit of a restart. Nothing may start unless `isApplied`, because `count` is then not what the field shows. */
export const useFirstTasks = () => {
  const [text, setText] = useState('');
  const [settled] = useDebouncedValue(text, typingPauseMs);
  const error = schema.safeParse(text).error?.issues[0]?.message;
  const digits = schema.safeParse(settled).data ?? '';
  return {
    count: digits === '' ? undefined : Number(digits),
    isApplied: text === settled && error === undefined,
    field: (
      <TextInput
        className="first-tasks"
        label="Only the first"
        description="How many tasks to restart. Spool takes those that ran first."
        placeholder="all"
        inputMode="numeric"
        value={text}
        error={error}
        onChange={(event) => setText(event.currentTarget.value)}
      />
    ),
  };
};
