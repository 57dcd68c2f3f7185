import { formatCount } from '@spool/contracts';
import type { ReactNode } from 'react';
import { codePoint, directionMark, showMarks } from './direction-marks.js';
import './text.css';

/** A dash in the place of a missing value. */
export const Dash = () => <span className="faint">–</span>;

/** A formatted count; zero is dimmed. */
export const Count = ({ count }: { readonly count: number }) => (
  <span className={count === 0 ? 'faint' : undefined}>{formatCount(count)}</span>
);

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

/** A value from outside, as plain text whose direction does not affect its surroundings. */
export const UntrustedText = ({ text }: { readonly text: string }) => (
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
