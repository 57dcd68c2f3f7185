import { limits } from './limits.js';
import { utf8Bytes } from './utf8.js';

const cutMark = '\n[... part of the stack trace is left out ...]\n';
/** Begins the rest of a line, which could otherwise look like a frame. */
const ellipsis = '...';
/** A cut moves this far to fall between two lines. */
const lineCharacters = 300;

/** The innermost frame: the first line of JavaScript, Java and .NET, the last of Python. */
const findTopFrame = (stack: string): RegExpExecArray | null => {
  let frame = /(?<![^\n])[^\S\n]*at [^\n]*/.exec(stack);
  if (frame !== null) return frame;
  for (const found of stack.matchAll(/(?<![^\n])[^\S\n]*File "[^\n]*/g)) frame = found;
  return frame;
};

/** The line of a stack trace that decides its error group; empty if it has no frame. */
export const topFrameOf = (stack: string): string => findTopFrame(stack)?.[0].trimStart() ?? '';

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

/**
 * Fits a stack trace into so many bytes of UTF-8. It keeps both ends, because Java prints the root cause last and Python
 * prints it first. It also keeps the top frame, which a long message can push into the middle.
 */
export const shortenStack = (stack: string, bytes: number = limits.errorStackBytes): string => {
  const ends = withoutMiddle(stack, bytes);
  const frame = ends === stack ? null : findTopFrame(stack);
  if (frame === null || frame[0] === findTopFrame(ends)?.[0]) return ends;
  const before = withoutMiddle(stack.slice(0, frame.index), bytes / 2);
  return before + withoutMiddle(stack.slice(frame.index), bytes - utf8Bytes(before));
};
