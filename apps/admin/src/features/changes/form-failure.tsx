import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { isSignedOut } from '../../api/signed-out.js';
import { UnusualOutcome } from '../../api/lost-answers.js';
import { showMarks } from '../../ui/text/direction-marks.js';
import { describeAtField, describeIssue } from '../reads/console-words.js';
import { describeError, sessionEndedText } from '../reads/query-result.js';
import type { Refusal, Refusals } from './schema-form.js';
import './form-panel.css';

/** Unfolds an element, and moves the focus to it. In the middle of the view, no sticky footer covers its message. */
const bringForward = (element: HTMLElement): void => {
  for (let fold = element.closest('details'); fold; fold = fold.parentElement?.closest('details') ?? null)
    fold.open = true;
  element.focus({ preventScroll: true });
  element.scrollIntoView({ block: 'center' });
};

/** The messages below the fields that can be corrected, in the order of the form. */
const markedFieldsOf = (form: Element) =>
  [...form.querySelectorAll('.mantine-InputWrapper-error')].flatMap((message) => {
    const input = message
      .closest('.mantine-InputWrapper-root')
      ?.querySelector<HTMLElement>(':is(input, textarea, select):enabled');
    return input ? [{ input, text: message.textContent }] : [];
  });

export interface FormFailureProps {
  readonly refusals: Refusals;
  /** The error of the form's call. */
  readonly error: Error | null;
  readonly describe?: (error: Error) => string;
}

/**
 * Gives every refusal of a form a reason that is in view and has the focus. It looks at what the fields really show,
 * and says the rest itself, so that an issue of a field that is not rendered is not lost.
 */
export const FormFailure = ({ refusals, error, describe = describeError }: FormFailureProps) => {
  const paragraph = useRef<HTMLParagraphElement>(null);
  const [said, setSaid] = useState<{ refusal: Refusal; text: string; field?: HTMLElement | undefined }>();
  const { latest } = refusals;
  const report = useEffectEvent(refusals.report);
  useEffect(() => {
    if (error !== null) report(error);
  }, [error]);
  const explain = useEffectEvent((refusal: Refusal, form: Element) => {
    if (error instanceof UnusualOutcome && refusal.issues.length === 0)
      return setSaid({ refusal, text: describeError(error) });
    if (refusal.issues.length === 0 && error !== null)
      return setSaid({ refusal, text: isSignedOut(error) ? sessionEndedText : describe(error) });
    const marked = markedFieldsOf(form);
    const shownPaths = refusal.issues
      .filter((issue) => marked.some(({ text }) => text === describeAtField(issue)))
      .map(({ path }) => path);
    const unshown = refusal.issues.filter(({ path }) => !shownPaths.includes(path));
    const text = showMarks([...new Set(unshown.map(describeIssue))].join(' '));
    setSaid({ refusal, text, field: marked[0]?.input });
  });
  useEffect(() => {
    const form = paragraph.current?.closest('form');
    if (latest !== null && form) explain(latest, form);
  }, [latest]);
  useEffect(() => {
    const reason = said?.field ?? paragraph.current;
    // The sign-in of an ended session keeps the focus.
    if (said !== undefined && said.text !== sessionEndedText && reason !== null) bringForward(reason);
  }, [said]);
  const text = said?.refusal === latest ? said.text : '';
  return (
    <p ref={paragraph} className="form-failure" hidden={text === ''} tabIndex={-1}>
      {text !== '' && <span role="alert">{text}</span>}
    </p>
  );
};
