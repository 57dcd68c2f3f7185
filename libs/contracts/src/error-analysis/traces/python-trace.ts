/** Reads Python's tracebacks, which print a cause before its wrapper, and the frames before the message. */
import { pythonLibraryPath } from './libraries.js';
import {
  continueMessage,
  cutLine,
  fileNameOf,
  newError,
  setHeading,
  type TracedError,
  type TracedErrors,
  type TraceFrame,
} from './trace.js';

/** An exception group draws a margin, which moves right by two blanks for each level of members. */
const margin = /^((?: {2}){1,20})[|+](?: |$|(?=-))/;
const memberRule = /^ +\+-[-+]-/;
const tracebackStart = /^(?:Exception Group )?Traceback\b/;
const frameLine = /^ *File "([^"]{1,1000})", line (\d+)(?:, in (.{1,200}))?/;
const installedPackage = /(?:site|dist)-packages[\\/](\w+)/;
const causeLink = 'The above exception was the direct cause';
const contextLink = 'During handling of the above exception';
const sourceCharacters = 500;

export const isPythonStart = (text: string): boolean => tracebackStart.test(text.replace(margin, ''));
export const isPythonFrame = (text: string): boolean =>
  text.includes('File "') && frameLine.test(text.replace(margin, ''));

const frameOf = ([, path = '', number, name = '']: RegExpExecArray, line: number): TraceFrame => ({
  name,
  place: `${fileNameOf(path)}:${number}`,
  owner: installedPackage.exec(path)?.[1] ?? '',
  isLibrary: pythonLibraryPath.test(path),
  source: '',
  lines: [line],
});

/** Whether an `except` block only gave an error another name. If the block itself failed, that is a cause of its own. */
const isTranslation = (caught: TracedError, raised: TracedError): boolean => {
  const catcher = caught.frames.at(-1);
  const [raiser] = raised.frames;
  if (catcher === undefined || raiser === undefined) return true;
  if (catcher.isLibrary) return raiser.isLibrary;
  return raiser.name === catcher.name && /^(?:raise\b|$)/.test(raiser.source);
};

/** An application that is installed like a library is the first package that the worker calls. */
const markInstalledApplication = ({ errors, outermost }: TracedErrors): void => {
  const frames = errors.flatMap((error) => error.frames);
  if (frames.some(({ isLibrary }) => !isLibrary)) return;
  const entry = outermost.frames.findLast(({ owner }) => owner !== '' && owner !== 'spool');
  for (const frame of frames) frame.isLibrary = frame.owner !== entry?.owner;
};

class PythonTraceReader {
  private readonly errors: TracedError[] = [];
  private readonly latestByLevel: TracedError[] = [];
  private readonly links: { earlier: TracedError; later: TracedError; isContext: boolean }[] = [];
  private current: TracedError | null = null;
  private separator: { line: number; kind: 'cause' | 'context' | 'member' } | null = null;

  read(whole: string, line: number): void {
    const [drawn = '', indent = ''] = margin.exec(whole) ?? [];
    const text = whole.slice(drawn.length);
    // A process pool puts the traceback of its child between triple quotes.
    if (text === '' || text === cutLine || text === '...' || text === '"""') return;
    if (memberRule.test(whole)) this.separator = { line, kind: 'member' };
    else if (text.startsWith(causeLink)) this.separator = { line, kind: 'cause' };
    else if (text.startsWith(contextLink)) this.separator = { line, kind: 'context' };
    else if (this.current !== null && this.separator === null) this.add(this.current, text, line);
    else if (!/^(?:and \d+ more exception|\s)/.test(text) || frameLine.test(text))
      this.add(this.begin(Math.max(0, indent.length / 2 - 1)), text, line);
  }

  finish(): TracedErrors {
    const { errors } = this;
    for (const { frames } of errors) frames.reverse();
    const found = { errors, outermost: this.latestByLevel[0] ?? errors[0] ?? newError() };
    markInstalledApplication(found);
    for (const { earlier, later, isContext } of this.links)
      if (later.causes.length === 0 && (!isContext || isTranslation(earlier, later)))
        later.causes.push(earlier);
    return found;
  }

  private begin(level: number): TracedError {
    const { separator } = this;
    const error = newError();
    const earlier = this.latestByLevel[level];
    const members = this.latestByLevel[level - 1]?.causes;
    if (separator !== null) error.lines.push(separator.line);
    if (separator !== null && separator.kind !== 'member' && earlier !== undefined) {
      this.links.push({ earlier, later: error, isContext: separator.kind === 'context' });
      members?.pop();
    }
    members?.push(error);
    this.errors.push(error);
    this.latestByLevel.length = level;
    this.latestByLevel.push(error);
    this.current = error;
    this.separator = null;
    return error;
  }

  private add(error: TracedError, text: string, line: number): void {
    const last = error.frames.at(-1);
    if (last === undefined && tracebackStart.test(text)) {
      error.heading = null;
      error.lines.push(line);
      return;
    }
    if (error.heading !== null && last !== undefined) return continueMessage(error, text, line);
    const frame = frameLine.exec(text);
    if (frame !== null) {
      error.heading = null;
      error.frames.push(frameOf(frame, line));
    } else if (error.heading !== null) continueMessage(error, text, line);
    else if (!text.startsWith(' ')) setHeading(error, text, line);
    else if (last?.lines.at(-1) === line - 1) {
      if (last.lines.length === 1 && text.startsWith('    '))
        last.source = text.trim().slice(0, sourceCharacters);
      last.lines.push(line);
    }
  }
}

export const readPythonTrace = (lines: readonly string[]): TracedErrors => {
  const reader = new PythonTraceReader();
  for (const [line, text] of lines.entries()) reader.read(text, line);
  return reader.finish();
};
