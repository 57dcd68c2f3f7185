import { readAtTrace } from './at-trace.js';
import { isGoFile, readGoTrace } from './go-trace.js';
import { isPythonFrame, isPythonStart, readPythonTrace } from './python-trace.js';
import { codeLine, type TracedError, type TracedErrors, type TraceFrame } from './trace.js';

/** An error without a cause of its own, and then its wrappers from the inside out. */
export type CauseChain = readonly [TracedError, ...TracedError[]];

/** A stack trace of Java, Python, Node, .NET or Go. Any other text is one error without frames. */
export interface ParsedTrace extends TracedErrors {
  readonly lines: readonly string[];
  /** One for each root cause. Only a group of errors has several. */
  readonly chains: readonly [CauseChain, ...CauseChain[]];
  /** The codes that are printed as properties, each with the index of a line that has it. */
  readonly codes: ReadonlyMap<string, number>;
}

const maxRootCauses = 10;

/** The order matters, because a message can quote the trace of another language. */
const readErrors = (lines: readonly string[]): TracedErrors => {
  if (isPythonStart(lines[0] ?? '')) return readPythonTrace(lines);
  if (lines.some((text) => /^\s+at \S/.test(text))) return readAtTrace(lines);
  if (lines.some(isPythonFrame)) return readPythonTrace(lines);
  return lines.some(isGoFile) ? readGoTrace(lines) : readAtTrace(lines);
};

/** Python and .NET end a call by cancelling it, and then print the cancellation as the cause of the timeout. */
const realCausesOf = ({ type, causes }: TracedError): TracedError[] =>
  type?.includes('Timeout') === true
    ? causes.filter((cause) => cause.type?.includes('Cancel') !== true)
    : causes;

/** Without recursion, because a text can have any number of causes. */
const chainsOf = (outermost: TracedError): CauseChain[] => {
  const chains: CauseChain[] = [];
  const wrappers: TracedError[] = [];
  const pending = [{ error: outermost, depth: 0 }];
  for (let next = pending.pop(); next !== undefined && chains.length < maxRootCauses; next = pending.pop()) {
    const { error, depth } = next;
    wrappers.length = depth;
    const causes = realCausesOf(error);
    if (causes.length === 0) chains.push([error, ...wrappers.toReversed()]);
    wrappers.push(error);
    for (const cause of causes.toReversed()) pending.push({ error: cause, depth: depth + 1 });
  }
  return chains;
};

/** Takes linear time for any text: each line is read a fixed number of times, by anchored or bounded patterns. */
export const parseTrace = (stack: string): ParsedTrace => {
  const lines = stack.split(/\r?\n/);
  const { outermost, errors } = readErrors(lines);
  const [first, ...others] = chainsOf(outermost);
  const codes = new Map<string, number>();
  for (const [line, text] of lines.entries()) {
    const code = codeLine.exec(text)?.[1];
    if (code !== undefined) codes.set(code, line);
  }
  return { lines, outermost, errors, chains: [first ?? [outermost], ...others], codes };
};

/** The application's frames, innermost first. A wrapper has the frames that its cause leaves out. */
export const applicationFramesOf = (chain: CauseChain): TraceFrame[] =>
  chain.flatMap(({ frames }) => frames.filter(({ isLibrary }) => !isLibrary));
