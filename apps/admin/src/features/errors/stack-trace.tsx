import { useMemo } from 'react';
import { VisibleText } from '../../ui/text/text.js';
import { type TraceBlock, traceBlocksOf } from './trace-blocks.js';

const Block = ({ block: { kind, lines, frames } }: { readonly block: TraceBlock }) => {
  const text = <VisibleText text={`${lines.join('\n')}\n`} />;
  return kind === 'library' && lines.length > 1 ? (
    <details>
      <summary>{frames === 1 ? '1 library frame' : `${frames} library frames`}</summary>
      <div>{text}</div>
    </details>
  ) : (
    <div data-kind={kind}>
      {kind === 'root-cause' && <span className="root-cause-mark">Root cause</span>}
      {text}
    </div>
  );
};

/** A stack trace as plain text, with its causes marked and the frames of libraries folded. */
export const StackTrace = ({ stack }: { readonly stack: string }) => {
  const blocks = useMemo(() => traceBlocksOf(stack), [stack]);
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
    <section aria-label="Stack" className="untrusted-block stack-trace" tabIndex={0}>
      {blocks.map((block, index) => (
        <Block key={index} block={block} />
      ))}
    </section>
  );
};
