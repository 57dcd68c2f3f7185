import { toNestErrors } from '@hookform/resolvers';
import { SpoolProblem } from '@spool/client';
import { isObject, issueMessage } from '@spool/contracts';
import { useState, type FormEvent } from 'react';
import { useForm, type DefaultValues, type FieldPath, type FieldValues } from 'react-hook-form';
import type { z } from 'zod';
import { trimTyped } from '../../ui/forms/typed-text.js';
import { describeAtField, type Issue } from '../reads/console-words.js';

/** Why a form was not accepted. Without issues, the error of its call says why. */
export interface Refusal {
  readonly issues: readonly Issue[];
}

/** What a form's `FormFailure` needs from the form. */
export interface Refusals {
  readonly latest: Refusal | null;
  /** Puts the issues of a failed call at their fields. */
  readonly report: (error: Error) => void;
}

export const issuesOfProblem = (error: Error): readonly Issue[] =>
  error instanceof SpoolProblem ? error.errors : [];

/** The field that holds the value at a path, if any. An issue of an item of a list is that of the whole field. */
const fieldAt = (values: unknown, [name, ...rest]: readonly string[]): readonly string[] | null => {
  if (values === undefined) return null;
  const isGroup = Array.isArray(values) ? values.some(isObject) : isObject(values);
  if (!isGroup) return [];
  if (name === undefined) return null;
  const inner = fieldAt(Reflect.get(Object(values), name), rest);
  return inner && [name, ...inner];
};

const isLeftForButton = (event: object): boolean =>
  'relatedTarget' in event &&
  event.relatedTarget instanceof Element &&
  event.relatedTarget.matches('button:hover');

/** The first issue of each field. `root` takes those that have no field. */
const errorsOf = (issues: readonly Issue[], values: unknown) =>
  Object.fromEntries(
    issues
      .toReversed()
      .map((issue) => [
        fieldAt(values, issue.path.split('/').slice(1))?.join('.') ?? 'root',
        { type: 'validate', message: describeAtField(issue) },
      ]),
  );

/**
 * A form whose values are trimmed, parsed by a schema, and validated when a field loses the focus. `issuesOf` gives the
 * issues of a failed call, with the paths of the form's fields.
 */
export const useSchemaForm = <Input extends FieldValues, Output>(
  schema: z.ZodType<Output, Input>,
  defaultValues: DefaultValues<Input>,
  issuesOf = issuesOfProblem,
) => {
  const [initial] = useState(defaultValues);
  const [latest, setLatest] = useState<Refusal | null>(null);
  const parse = (values: Input) => {
    const result = schema.safeParse(trimTyped(values, initial), { error: issueMessage });
    const issues = (result.error?.issues ?? []).map(({ path, message }) => ({
      path: ['', ...path.map(String)].join('/'),
      message,
    }));
    return { result, issues };
  };
  const form = useForm<Input, unknown, Output>({
    resolver: (values, _context, options) => {
      const { result, issues } = parse(values);
      return result.success
        ? { values: result.data, errors: {} }
        : { values: {}, errors: toNestErrors(errorsOf(issues, values), options) };
    },
    defaultValues,
    mode: 'onTouched',
    shouldFocusError: false,
  });
  const refusals: Refusals = {
    latest,
    report: (error) => {
      const issues = issuesOf(error);
      for (const [name, issue] of Object.entries(errorsOf(issues, form.getValues())))
        form.setError(name as FieldPath<Input>, issue);
      setLatest({ issues });
    },
  };
  const send = async (onValues: (values: Output) => void, event: FormEvent): Promise<void> => {
    const { result, issues } = parse(form.getValues());
    setLatest(null);
    // This only marks the fields. The library would take a form as valid whose issues have no field.
    await form.handleSubmit(() => undefined)(event);
    if (result.success) onValues(result.data);
    else setLatest({ issues });
  };
  return {
    form,
    refusals,
    /** The properties of the input of a field. */
    field: (name: FieldPath<Input>) => {
      const input = form.register(name);
      return {
        ...input,
        // A new message would move the button that is being clicked, which would then miss the click.
        onBlur: async (event: Parameters<typeof input.onBlur>[0]) => {
          if (!isLeftForButton(event)) await input.onBlur(event);
        },
        error: form.getFieldState(name, form.formState).error?.message,
      };
    },
    /** The handler of the form's submit event. */
    submit: (onValues: (values: Output) => void) => (event: FormEvent) => void send(onValues, event),
  };
};
