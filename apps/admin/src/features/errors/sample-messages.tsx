import { showMarks } from '../../ui/text/direction-marks.js';
import { IsolatedText } from '../../ui/text/text.js';
import './sample-messages.css';

interface SampleMessagesProps {
  readonly label: string;
  readonly messages: readonly string[] | undefined;
}

export const SampleMessages = ({ label, messages = [] }: SampleMessagesProps) =>
  messages.length > 0 && (
    <div className="sample-messages">
      <span className="faint">{label}</span>
      <ul aria-label={label}>
        {messages.map((message) => (
          <li key={message} title={showMarks(message)}>
            <IsolatedText text={message} />
          </li>
        ))}
      </ul>
    </div>
  );
