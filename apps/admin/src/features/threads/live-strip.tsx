import { isThreadNotFound, useThreadStrip, type ThreadKey } from '../../api/threads.js';
import { PartUnknown } from '../reads/query-result.js';
import type { ChipOptions } from './chips.js';
import { Strip } from './strip.js';

interface LiveStripProps extends Omit<ChipOptions, 'nowMs'> {
  readonly thread: ThreadKey;
}

/** Reads and draws the strip of one thread. It has its height from the start, so that nothing below it moves. */
export const LiveStrip = ({ thread, ...options }: LiveStripProps) => {
  const { data, error } = useThreadStrip(thread, options.selectedId);
  const isEmpty = isThreadNotFound(error);
  return (
    <div className="live-strip" aria-busy={data === undefined && error === null}>
      {isEmpty && <span className="faint">No task of this thread is kept.</span>}
      {!isEmpty && data !== undefined && <Strip strip={data} {...options} />}
      {!isEmpty && data === undefined && error !== null && <PartUnknown name="Thread" error={error} />}
    </div>
  );
};
