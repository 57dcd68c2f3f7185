import { JsonText } from '@spool/client';
import { formatCount } from '@spool/contracts';
import { useMemo } from 'react';
import { VisibleText } from '../../ui/text/text.js';
import { differenceOf, maxChangedLines, type DifferenceLine } from './payload-difference.js';
import './difference-view.css';

const Line = ({ kind, text }: DifferenceLine) => {
  const content = <VisibleText text={`${text}\n`} />;
  if (kind === 'removed') return <del>- {content}</del>;
  if (kind === 'added') return <ins>+ {content}</ins>;
  return (
    <span>
      {'  '}
      {content}
    </span>
  );
};

interface DifferenceViewProps {
  /** The payloads as JSON. */
  readonly before: string;
  readonly after: string;
  /** What to say if they are equal. */
  readonly sameText: string;
}

/** The lines in which two payloads differ. */
export const DifferenceView = ({ before, after, sameText }: DifferenceViewProps) => {
  const lines = useMemo(() => differenceOf(new JsonText(before), new JsonText(after)), [before, after]);
  if (lines === null)
    return (
      <p className="difference-note">
        More than {formatCount(maxChangedLines)} lines differ, which are too many to show.
      </p>
    );
  if (lines.length === 0) return sameText !== '' && <p className="difference-note faint">{sameText}</p>;
  return (
    <section aria-label="Difference">
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it */}
      <pre className="untrusted-block difference" tabIndex={0}>
        {lines.map((line, index) => (
          <Line key={index} {...line} />
        ))}
      </pre>
    </section>
  );
};
