import { limits } from '../../limits.js';
import { utf8Bytes } from '../../utf8.js';
import { type ParsedTrace, parseTrace } from './parse-trace.js';
import { cutLine, messageCharacters, type TracedError, type TraceFrame } from './trace.js';

const cutMark = `\n${cutLine}\n`;
/** Begins the rest of a line, which could otherwise look like a frame. */
const ellipsis = '...';
/** A cut moves this far to fall between two lines. */
const lineCharacters = 300;
const longestLineBytes = 2_500;
const keptFunctions = 10;

/** The length in code units of the first characters that fit into so many bytes. */
const fittingLength = (characters: Iterable<string>, bytes: number): number => {
  let [length, used] = [0, 0];
  for (const character of characters) {
    used += utf8Bytes(character);
    if (used > bytes) break;
    length += character.length;
  }
  return length;
};

const headOf = (text: string, bytes: number): string => {
  const head = text.slice(0, fittingLength(text, bytes));
  const lineEnd = head.lastIndexOf('\n');
  return lineEnd > 0 && head.length - lineEnd <= lineCharacters ? head.slice(0, lineEnd) : head;
};

const tailOf = (text: string, bytes: number): string => {
  const tail = text.slice(-fittingLength(Array.from(text.slice(-bytes)).reverse(), bytes - ellipsis.length));
  const lineStart = tail.indexOf('\n') + 1;
  return lineStart > 0 && lineStart <= lineCharacters ? tail.slice(lineStart) : ellipsis + tail;
};

const withoutMiddle = (text: string, bytes: number): string => {
  if (text.length <= bytes && utf8Bytes(text, bytes) <= bytes) return text;
  const half = Math.floor((bytes - cutMark.length) / 2);
  return headOf(text, half) + cutMark + tailOf(text, half);
};

/** The first frames of the application. Two of each function are enough to show a recursion. */
const firstCalls = (frames: readonly TraceFrame[]): TraceFrame[] => {
  const counts = new Map<string, number>();
  return frames.filter(({ name, isLibrary }) => {
    if (isLibrary || counts.size >= keptFunctions) return false;
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return count <= 2;
  });
};

const headLinesOf = ({ heading, lines }: TracedError): number[] =>
  heading === null ? lines : [heading, ...lines];

const frameLinesOf = ({ frames }: TracedError): number[] =>
  [...frames.slice(0, 1), ...firstCalls(frames), ...frames.slice(-1)].flatMap(({ lines }) =>
    lines.slice(0, 2),
  );

/** The lines that tell the causes, the most important first. */
const tellingLinesOf = ({ chains, outermost, errors, codes }: ParsedTrace): number[] => [
  ...[chains[0][0], outermost].flatMap((error) => [...headLinesOf(error), ...frameLinesOf(error)]),
  ...codes.values(),
  ...[...new Set(chains.flat())].flatMap((error) => [...headLinesOf(error), ...frameLinesOf(error)]),
  ...errors.flatMap(headLinesOf),
];

/** Whether a line begins in the kept head, with enough of its text, or in the kept tail. */
const keptByEnds = (ends: string): ((line: number, all: readonly string[]) => boolean) => {
  const kept = ends.split(/\r?\n/);
  const mark = kept.indexOf(cutLine);
  const enough = Math.min(messageCharacters, ends.length / 4);
  return (line, all) => {
    const place = line < mark ? line : kept.length - (all.length - line);
    return (line < mark || place > mark) && kept[place]?.slice(0, enough) === all[line]?.slice(0, enough);
  };
};

/** The wanted lines, and then lines from both ends, as far as they fit. */
const selectLines = (lines: readonly string[], wanted: readonly number[], bytes: number): string => {
  const kept = new Map<number, string>();
  const endsGap = (line: number): boolean => line < 0 || line >= lines.length || kept.has(line);
  let room = bytes - cutMark.length;
  const keep = (line: number): boolean => {
    if (kept.has(line)) return true;
    const text = withoutMiddle(lines[line] ?? '', Math.min(longestLineBytes, bytes / 4));
    const addedMarks = 1 - Number(endsGap(line - 1)) - Number(endsGap(line + 1));
    const cost = utf8Bytes(text) + 1 + addedMarks * cutMark.length;
    if (cost > room) return false;
    room -= cost;
    kept.set(line, text);
    return true;
  };
  let fits = wanted.every(keep);
  for (let line = 0; fits && line < lines.length; line += 1)
    fits = keep(line) && keep(lines.length - 1 - line);
  return lines.flatMap((_, line) => kept.get(line) ?? (endsGap(line - 1) ? cutLine : [])).join('\n');
};

/** Fits a stack trace into so many bytes of UTF-8. It keeps both ends, and each cause with the application's frames. */
export const shortenStack = (stack: string, bytes: number = limits.errorStackBytes): string => {
  const ends = withoutMiddle(stack, bytes);
  if (ends === stack) return stack;
  const trace = parseTrace(stack);
  const telling = tellingLinesOf(trace);
  const isKept = keptByEnds(ends);
  return telling.every((line) => isKept(line, trace.lines)) ? ends : selectLines(trace.lines, telling, bytes);
};
