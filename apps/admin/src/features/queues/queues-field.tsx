import { TextInput } from '@mantine/core';
import type { UseFormRegisterReturn } from 'react-hook-form';
import { z } from 'zod';

/** Parses names and patterns of queues, separated by commas or spaces. */
export const queuePatternsText = z
  .string()
  .transform((text) => text.split(/[\s,]+/).filter((pattern) => pattern !== ''));

export interface FieldProps {
  readonly field: UseFormRegisterReturn & { readonly error: string | undefined };
}

export const QueuesField = ({ field }: FieldProps) => (
  <TextInput
    label="Queues"
    description="Names or patterns such as shop-*, separated by commas"
    autoComplete="off"
    {...field}
  />
);
