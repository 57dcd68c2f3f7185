import type { ReactNode } from 'react';
import { formatCount } from '../format.js';
import './text.css';

/** A dash in the place of a missing value. */
export const Dash = () => <span className="faint">–</span>;

/** A formatted count; zero is dimmed. */
export const Count = ({ count }: { readonly count: number }) => (
  <span className={count === 0 ? 'faint' : undefined}>{formatCount(count)}</span>
);

const directionMark = /([\u061C\u200E\u200F\u202A-\u202E\u2066-\u2069])/u;

const codePoint = (mark: string): string =>
  `U+${(mark.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`;

/** A text with its direction marks as codes, for places without markup: a tooltip, the title of the window. */
export const showMarks = (text: string): string =>
  text
    .split(directionMark)
    .map((part, index) => (index % 2 === 0 ? part : `[${codePoint(part)}]`))
    .join('');

/** A text whose invisible direction marks are shown by their code, so that they cannot make it look like another. */
export const VisibleText = ({ text }: { readonly text: string }) =>
  text.split(directionMark).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <span
        key={index}
        className="direction-mark"
        title="An invisible mark that changes the direction of text"
      >
        {codePoint(part)}
      </span>
    ),
  );

/** A title or a message. A plain text may contain names from outside; markup takes care of its own. */
export const visibleNode = (node: ReactNode): ReactNode =>
  typeof node === 'string' ? <VisibleText text={node} /> : node;

interface IsolatedTextProps {
  readonly text: string;
  readonly className?: string;
  readonly title?: string;
}

/** A sentence or a name from outside, with visible direction marks and without an effect on its surroundings. */
export const IsolatedText = ({ text, className, title }: IsolatedTextProps) => (
  <bdi className={className} title={title && showMarks(title)}>
    <VisibleText text={text} />
  </bdi>
);

/** Ids longer than this are cut in the middle where they do not fit: they differ in their ends. */
const maxWholeCharacters = 24;
const endCharacters = 10;

const isLongId = (text: string): boolean =>
  text.length > maxWholeCharacters && !/\s/.test(text) && !directionMark.test(text);

/** An id or a name from outside, as plain text whose direction does not affect its surroundings. */
export const UntrustedText = ({ text }: { readonly text: string }) =>
  isLongId(text) ? (
    <bdi className="untrusted long-id" title={text}>
      <span>{text.slice(0, -endCharacters)}</span>
      <span>{text.slice(-endCharacters)}</span>
    </bdi>
  ) : (
    <IsolatedText className="untrusted" title={text} text={text} />
  );

/** A long text from outside with its line breaks. `label` names the block for screen readers. */
export const UntrustedBlock = ({ label, text }: { readonly label: string; readonly text: string }) => (
  <section aria-label={label}>
    {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it */}
    <pre className="untrusted-block" tabIndex={0}>
      <VisibleText text={text} />
    </pre>
  </section>
);
