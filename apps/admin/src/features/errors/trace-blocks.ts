import { parseTrace } from '@spool/contracts';

type LineKind = 'root-cause' | 'error' | 'application' | 'library' | 'text';

/** Consecutive lines of one kind. */
export interface TraceBlock {
  readonly kind: LineKind;
  readonly lines: string[];
  frames: number;
}

/** Every line of a trace is in one block, in the order of the text. */
export const traceBlocksOf = (stack: string): TraceBlock[] => {
  const { lines, errors, chains } = parseTrace(stack.trimEnd());
  const frames = errors.flatMap((error) => error.frames);
  const frameStarts = new Set(frames.map((frame) => frame.lines[0]));
  // Without a frame of the application, folding would hide the whole trace.
  const libraryKind = frames.every(({ isLibrary }) => isLibrary) ? 'text' : 'library';
  const kinds = new Map<number | null, LineKind>(errors.map(({ heading }) => [heading, 'error']));
  for (const frame of frames)
    for (const line of frame.lines) kinds.set(line, frame.isLibrary ? libraryKind : 'application');
  if (errors.length > 1) for (const [root] of chains) kinds.set(root.heading, 'root-cause');

  const blocks: TraceBlock[] = [];
  let block: TraceBlock | undefined;
  for (const [line, text] of lines.entries()) {
    const kind = kinds.get(line) ?? 'text';
    if (block?.kind !== kind) {
      block = { kind, lines: [], frames: 0 };
      blocks.push(block);
    }
    block.lines.push(text);
    if (frameStarts.has(line)) block.frames += 1;
  }
  return blocks;
};
