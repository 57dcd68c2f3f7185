import { formatCount, type HeadlineSample } from '@spool/contracts';
import { showMarks } from '../../ui/text/direction-marks.js';
import { IsolatedText } from '../../ui/text/text.js';
import './sample-messages.css';

interface SampleMessagesProps {
  readonly sample: HeadlineSample | undefined;
  /** The number of tasks from which the sample was taken. */
  readonly total: number;
  /** Shown if there is no sample. */
  readonly messages: readonly string[] | undefined;
}

const linesOf = ({ tasks, headlines }: HeadlineSample): string[] => {
  const others = headlines.reduce((rest, { count }) => rest - count, tasks);
  return [...headlines, { headline: 'others', count: others }].flatMap(({ headline, count }) =>
    count === 0 ? [] : `${count} × ${headline}`,
  );
};

export const SampleMessages = ({ sample, total, messages = [] }: SampleMessagesProps) => {
  const lines = sample === undefined ? messages : linesOf(sample);
  if (lines.length === 0) return null;
  const part =
    sample && sample.tasks < total
      ? ` of the newest and oldest ${sample.tasks} of ${formatCount(total)} tasks`
      : '';
  const label = sample === undefined ? 'Other messages' : `Reasons${part}`;
  return (
    <div className="sample-messages">
      <span className="faint">{label}</span>
      <ul aria-label={label}>
        {lines.map((line) => (
          <li key={line} title={showMarks(line)}>
            <IsolatedText text={line} />
          </li>
        ))}
      </ul>
    </div>
  );
};
