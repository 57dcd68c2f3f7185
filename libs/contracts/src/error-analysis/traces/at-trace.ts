/** Reads the traces of Java, .NET and Node, which print the outermost error first and begin a frame with "at". */
import { atFrameOf } from './at-frame.js';
import { continueMessage, newError, setHeading, type TracedError, type TracedErrors } from './trace.js';

const causeLabel = /^(?:Caused by|caused by|\[cause\]): (?!\[CIRCULAR)/;
const memberLabel = /^(?:Error (\d+) of \d+:|---> \(Inner Exception #\d+\)) /;
const suppressedLabel = 'Suppressed: ';
/** .NET Framework prints all inner errors in the first line. */
const innerArrow = /(?:^| )---> (?=[\w.+`]{1,200}Exception\b)/;
const innerEnd = '--- End of inner exception';
/** Node's `inspect` prints the members of an AggregateError without a label. */
const listedMember = /^\w*Error\b/;

class AtTraceReader implements TracedErrors {
  readonly outermost = newError();
  readonly errors = [this.outermost];
  private current = this.outermost;
  /** What the next cause belongs to. It differs from `current` within a suppressed error. */
  private wrapper = this.outermost;
  private suppressedIndent = Infinity;
  private aggregate = this.outermost;
  private isInList = false;
  /** .NET prints the frames of a wrapper after those of its inner error. */
  private readonly unfinished: TracedError[] = [];

  read(whole: string, line: number): void {
    const text = whole.trimStart();
    if (text === '') return;
    const frame = atFrameOf(text, line);
    if (frame !== null) this.current.frames.push(frame);
    else if (!this.readLabel(text, line, whole.length - text.length)) this.readText(whole, line);
  }

  private readLabel(text: string, line: number, indent: number): boolean {
    const cause = causeLabel.exec(text);
    const member = memberLabel.exec(text);
    if (text.startsWith(suppressedLabel)) {
      this.suppressedIndent = Math.min(this.suppressedIndent, Math.max(1, indent));
      this.begin(null, text.slice(suppressedLabel.length), line);
    } else if (cause !== null) {
      this.begin(indent < this.suppressedIndent ? this.wrapper : null, text.slice(cause[0].length), line);
    } else if (member !== null || (this.isInList && listedMember.test(text))) {
      if (member?.[1] === '1') this.aggregate = this.current;
      this.begin(this.aggregate, text.slice(member?.[0].length), line);
    } else if (text === '[errors]: [') {
      this.current.lines.push(line);
      this.aggregate = this.current;
      this.isInList = true;
    } else if (text.startsWith(innerEnd)) {
      this.current.lines.push(line);
      this.current = this.unfinished.pop() ?? this.current;
    } else return false;
    return true;
  }

  private readText(text: string, line: number): void {
    const { current } = this;
    if (current.frames.length > 0) return;
    const [own = '', ...inner] = text.includes('---> ') ? text.split(innerArrow) : [text];
    if (current.heading === null) setHeading(current, own, line);
    else if (own !== '' && !own.startsWith('\t... ')) continueMessage(current, own, line);
    for (const heading of inner) {
      if (this.current.type === 'System.AggregateException') this.aggregate = this.current;
      this.unfinished.push(this.current);
      this.begin(this.current, heading, line);
    }
  }

  private begin(wrapper: TracedError | null, heading: string, line: number): void {
    this.current = newError();
    this.errors.push(this.current);
    setHeading(this.current, heading, line);
    if (wrapper === null) return;
    wrapper.causes.push(this.current);
    this.wrapper = this.current;
    this.suppressedIndent = Infinity;
  }
}

export const readAtTrace = (lines: readonly string[]): TracedErrors => {
  const reader = new AtTraceReader();
  for (const [line, text] of lines.entries()) reader.read(text, line);
  return reader;
};
