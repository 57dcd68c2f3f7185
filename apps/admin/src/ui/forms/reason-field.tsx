import { TextInput } from '@mantine/core';
import { limits } from '@spool/contracts';
import { useState } from 'react';

/** The optional reason of a change, and its field for a dialog. */
export const useReason = () => {
  const [text, setText] = useState('');
  return {
    /** The members for a request. There are none without a reason. */
    members: text.trim() === '' ? {} : { reason: text.trim() },
    clear: () => setText(''),
    field: (
      <TextInput
        label="Reason"
        description="Optional. Your colleagues can read the reason, and it stays after the task is erased."
        mt="sm"
        autoComplete="off"
        maxLength={limits.reasonCharacters}
        value={text}
        onChange={(event) => setText(event.currentTarget.value)}
      />
    ),
  };
};
