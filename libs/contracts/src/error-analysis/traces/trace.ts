/** One call in a stack trace. */
export interface TraceFrame {
  /** The function, without what a new build changes. */
  readonly name: string;
  /** The file's name and the line, as far as the trace has them. */
  readonly place: string;
  /** Whose code it is, where the trace tells: the start of a package's name. */
  readonly owner: string;
  isLibrary: boolean;
  /** The line of code, which only Python prints. */
  source: string;
  /** Indexes into the lines of the trace. */
  readonly lines: number[];
}

/** One of the errors that a stack trace prints. */
export interface TracedError {
  type: string | null;
  message: string;
  /** The index of the line with its type and message. */
  heading: number | null;
  /** The other lines that it cannot be read without: separators, and the start of a long message. */
  readonly lines: number[];
  /** Innermost first. */
  readonly frames: TraceFrame[];
  /** Its cause, or the members of a group of errors. A suppressed error is no cause. */
  readonly causes: TracedError[];
}

/** What the reader of one format finds. */
export interface TracedErrors {
  readonly outermost: TracedError;
  /** In the order of the text. */
  readonly errors: readonly TracedError[];
}

export const cutLine = '[... part of the stack trace is left out ...]';

/** So much of a message is read. */
export const messageCharacters = 1_000;
const messageLines = 20;

/** A property of an error that names its cause, as Spool's workers and Node's `inspect` print it. */
export const codeLine = /^ +(?:code|status|statusCode|sqlState): '?([\w.-]{1,64})'?,?$/;

export const newError = (): TracedError => ({
  type: null,
  message: '',
  heading: null,
  lines: [],
  frames: [],
  causes: [],
});

/** Node and .NET may print a code behind the type. */
const typedHeading = /^([\p{L}_][\p{L}\p{N}_.$+`<>]{0,199})(?: \[\w+\]| \(\w+\))?(?:: |:?$)/u;

export const setHeading = (error: TracedError, text: string, line: number): void => {
  const [start = '', type = null] = typedHeading.exec(text) ?? [];
  error.type = type;
  error.message = text.slice(start.length, start.length + messageCharacters);
  error.heading = line;
};

export const continueMessage = (error: TracedError, text: string, line: number): void => {
  const room = messageCharacters - error.message.length;
  if (room <= 0 || error.lines.length >= messageLines || text === cutLine || codeLine.test(text)) return;
  error.message += `\n${text.slice(0, room)}`;
  error.lines.push(line);
};

export const fileNameOf = (path: string): string =>
  path.slice(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
