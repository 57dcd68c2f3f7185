import { TextInput } from '@mantine/core';
import { patternMatches } from '@spool/contracts';
import type { UseFormRegisterReturn } from 'react-hook-form';
import { z } from 'zod';
import { useNamedQueues } from '../../api/queue-names.js';
import { IsolatedText } from '../../ui/text/text.js';

/** Parses names and patterns of queues, separated by commas or spaces. */
export const queuePatternsText = z
  .string()
  .transform((text) => text.split(/[\s,]+/).filter((pattern) => pattern !== ''));

export interface FieldProps {
  readonly field: UseFormRegisterReturn & { readonly error: string | undefined };
}

/** Points out the patterns that match no queue. They are allowed, because a queue may be created later. */
export const UnmatchedQueues = ({ text }: { readonly text: string }) => {
  const queues = useNamedQueues().data?.items;
  const unmatched = queuePatternsText
    .parse(text)
    .filter((pattern) => pattern !== '*' && queues?.every(({ name }) => !patternMatches(pattern, name)));
  return (
    unmatched.length > 0 && (
      <p className="form-note" role="note">
        <IsolatedText
          text={`No queue matches ${unmatched.join(' or ')} yet. Check the spelling and the capitals.`}
        />
      </p>
    )
  );
};

export const QueuesField = ({ field, text }: FieldProps & { readonly text: string }) => (
  <div>
    <TextInput
      label="Queues"
      description="Names or patterns such as shop-*, separated by commas"
      autoComplete="off"
      {...field}
    />
    <UnmatchedQueues text={text} />
  </div>
);
