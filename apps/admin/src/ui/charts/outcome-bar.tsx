import { formatCount } from '@spool/contracts';
import './outcome-bar.css';

/** The number of tasks with the same outcome. */
export interface OutcomeCount {
  readonly name: string;
  readonly tone: 'done' | 'dead' | 'waiting' | 'returned' | 'failed' | 'pending';
  readonly count: number;
}

const outcomeText = ({ name, count }: OutcomeCount): string => `${formatCount(count)} ${name}`;

interface OutcomeBarProps {
  readonly outcomes: readonly OutcomeCount[];
  readonly isSlim: boolean;
}

/** The outcomes of many tasks as one bar. */
export const OutcomeBar = ({ outcomes, isSlim }: OutcomeBarProps) => {
  const present = outcomes.filter(({ count }) => count > 0);
  return (
    <div className="progress">
      <span className="screen-reader-only">
        Progress: {present.map(outcomeText).join(', ') || 'no tasks'}
      </span>
      <div className="progress-bar" data-slim={isSlim} aria-hidden="true">
        {present.map((outcome) => (
          <span
            key={outcome.name}
            data-tone={outcome.tone}
            style={{ flexGrow: outcome.count }}
            title={outcomeText(outcome)}
          />
        ))}
      </div>
    </div>
  );
};
