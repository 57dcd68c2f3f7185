import { useRef } from 'react';
import { useChange } from './client.js';

interface CheckedChange<Subject, Variables> {
  /** The subject as the form shows it. Undefined, here and from `read`, if it does not exist. */
  readonly shown: Subject | undefined;
  readonly read: (variables: Variables) => Promise<Subject | undefined>;
  /** The values that the form replaces, as a sentence. */
  readonly describe: (subject: Subject) => string;
  readonly save: (variables: Variables) => Promise<Subject>;
}

/** Saves a form whose subject has no version. If a colleague has saved meanwhile, the first try only says what changed. */
export const useCheckedChange = <Subject, Variables>({
  shown,
  read,
  describe,
  save,
}: CheckedChange<Subject, Variables>) => {
  const known = useRef(shown);
  return useChange(async (variables: Variables) => {
    const [before, present] = [known.current, await read(variables)];
    known.current = present;
    if (present !== undefined && (before === undefined || describe(present) !== describe(before)))
      throw new Error(
        `Someone else has changed this meanwhile. ${describe(present)} To replace that, submit the form again.`,
      );
    known.current = await save(variables);
  });
};
