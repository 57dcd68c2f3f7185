import { observable } from '../observable.js';

/**
 * Where a form is. A dialog can lie over a page with a form, and closes without that form. A secret that is shown
 * once is guarded like a form with edits.
 */
export type FormPlace = 'dialog' | 'page' | 'secret';

interface OpenForm {
  readonly place: FormPlace;
  readonly element: HTMLElement;
  savedValues: string;
}

export const openForms = observable<readonly OpenForm[]>([]);

/** The fields themselves are compared, so a form may keep its state as it likes. A half-typed time has no value. */
const valuesOf = (form: HTMLElement): string =>
  JSON.stringify(
    [...form.querySelectorAll<HTMLInputElement>('input, textarea, select')].map(
      ({ value, checked, validity }) => [value, checked, validity.badInput],
    ),
  );

const guardIn = (place: FormPlace) => (element: HTMLElement | null) => {
  if (element === null) return undefined;
  const form = { place, element, savedValues: place === 'secret' ? '' : valuesOf(element) };
  openForms.set([...openForms.get(), form]);
  return () => openForms.set(openForms.get().filter((other) => other !== form));
};

/** The `ref` of a form whose edits are not lost without a question. */
export const guardDialogForm = guardIn('dialog');
export const guardPageForm = guardIn('page');
export const guardSecret = guardIn('secret');

const formsIn = (place: FormPlace | undefined): readonly OpenForm[] =>
  openForms.get().filter((form) => place === undefined || form.place === place);

export const hasEdits = (place?: FormPlace): boolean =>
  formsIn(place).some(({ element, savedValues }) => valuesOf(element) !== savedValues);

/** Lets forms close without a question, until they are edited again. */
export const releaseEdits = (place?: FormPlace): void => {
  for (const form of formsIn(place)) form.savedValues = valuesOf(form.element);
};

/** The `onSuccess` of a page's form, which may then be left. */
export const afterSave =
  <Result>(next?: (result: Result) => void) =>
  (result: Result): void => {
    releaseEdits('page');
    next?.(result);
  };

/** Takes the operator's answer while the console asks whether to discard edits. */
export const pendingAnswer = observable<((discards: boolean) => void) | null>(null);

/** Whether forms may close. If they have edits, the operator decides. */
export const mayDiscard = async (place?: FormPlace): Promise<boolean> => {
  if (pendingAnswer.get() !== null) return false;
  if (!hasEdits(place)) return true;
  const { activeElement } = document;
  const discards = await new Promise<boolean>((resolve) => pendingAnswer.set(resolve));
  pendingAnswer.set(null);
  if (activeElement instanceof HTMLElement) activeElement.focus();
  if (discards) releaseEdits(place);
  return discards;
};
