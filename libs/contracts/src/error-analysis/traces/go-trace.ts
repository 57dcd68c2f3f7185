/** Reads Go's panics, `debug.Stack()` and errors printed with `%+v`. A frame is a function, and its file in the next line. */
import { goLibraryPath, goStandardPackage } from './libraries.js';
import { fileNameOf, messageCharacters, newError, type TracedErrors, type TraceFrame } from './trace.js';

const fileLine = /^[\t ]{1,8}(\S.{0,1000}?\.(?:go|s):\d+)(?: |$)/;
const goroutineLine = /^goroutine \d/;
const callCharacters = 1_000;

export const isGoFile = (text: string): boolean => text.includes('.go:') && fileLine.test(text);

const frameOf = (call: string, path: string, line: number): TraceFrame => {
  const name = call.slice(0, callCharacters).replace(/\([^()]*\)$/, '');
  return {
    // The compiler numbers closures.
    name: fileNameOf(name).replaceAll(/\.(?:func|gowrap|deferwrap)?\d+\b/g, ''),
    place: fileNameOf(path),
    owner: '',
    isLibrary: goStandardPackage.test(name) || goLibraryPath.test(path) || name.startsWith('created by '),
    source: '',
    lines: [line - 1, line],
  };
};

export const readGoTrace = (lines: readonly string[]): TracedErrors => {
  const error = newError();
  const [first = '', second = ''] = lines;
  if (!goroutineLine.test(first) && !isGoFile(second)) {
    error.heading = 0;
    error.message = first.slice(0, messageCharacters);
  }
  for (const [line, text] of lines.entries()) {
    if (goroutineLine.test(text) && error.frames.length > 0) {
      error.lines.push(line);
      break;
    }
    const path = fileLine.exec(text)?.[1];
    if (path === undefined || line === 0) continue;
    const frame = frameOf(lines[line - 1] ?? '', path, line);
    if (frame.name === 'panic' || frame.name === 'runtime.gopanic') {
      // The frames above belong to the function that recovered.
      error.frames.length = 0;
      error.lines.push(...frame.lines);
    } else error.frames.push(frame);
  }
  return { outermost: error, errors: [error] };
};
