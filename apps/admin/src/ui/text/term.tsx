import { Tooltip } from '@mantine/core';
import './term.css';

interface TermProps {
  readonly meaning: string;
  readonly children: string;
}

/** A word of Spool's own, whose meaning a pointer, a finger or the keyboard shows. */
export const Term = ({ meaning, children }: TermProps) => (
  <Tooltip label={meaning} events={{ hover: true, focus: true, touch: true }}>
    <button type="button" className="term">
      {children}
    </button>
  </Tooltip>
);
