/**
 * Workers for one task type could monopolize a limit, because they ask for their next task just as they free a slot. So
 * a claim that skips an earlier task of another type yields: it briefly leaves the last slot or token free (L9).
 *
 * The claim cannot know whether any worker wants the skipped task. To limit the waste, each yield is followed by a much
 * longer pause in which that limit is not yielded again.
 */
import { wholeQueue } from './limit.js';
import { comparePositions, type ReadyPosition } from './ordering.js';

export interface Yield {
  /** The limit key in which a slot or token is left free, or {@link wholeQueue}. */
  readonly limitKey: string;
  /** A digest of the task types that the yielding workers handle. */
  readonly types: number;
  /**
   * The queue position of the task that the yielding workers would have taken. Only tasks ahead of that position may
   * use the free slot or token.
   */
  readonly position: ReadyPosition;
  readonly fromMs: number;
  /** When the yield ends, or when another worker took the free slot or token. */
  readonly untilMs: number;
}

/**
 * How long a yield lasts. It must outlast the 50 ms in which a waiting worker at another replica learns of the free
 * slot. The first yield of each minute lasts longer, to give slower replicas a chance.
 */
export const yieldMs = { usual: 75, longest: 150 } as const;
const pause = { factor: 13, longestMs: 975 } as const;
const minuteMs = 60_000;
/**
 * The maximum number of limit keys in one queue that can be yielding, or pausing after a yield. This keeps the stored
 * list of yields short.
 */
const maxYields = 20;

const pauseEndMs = ({ fromMs, untilMs }: Yield): number =>
  untilMs + Math.min(pause.longestMs, pause.factor * (untilMs - fromMs));

/** The latest yields of a queue, which all replicas share. */
export class Yields {
  hasChanged = false;
  private latest: readonly Yield[];

  constructor(
    stored: readonly Yield[],
    private readonly nowMs: number,
  ) {
    // Drop yields that begin in the future, which happens only if the clock has stepped back.
    this.latest = stored.filter(({ fromMs }) => fromMs <= nowMs);
  }

  get all(): readonly Yield[] {
    return this.latest;
  }

  /** The yields that have not ended. */
  get current(): Yield[] {
    return this.latest.filter(({ untilMs }) => this.nowMs < untilMs);
  }

  mayStart(limitKey: string): boolean {
    const unfinished = this.unfinished();
    const isCrowded = limitKey !== wholeQueue && unfinished.length >= maxYields;
    return !isCrowded && !unfinished.some((one) => one.limitKey === limitKey);
  }

  start(yielding: Omit<Yield, 'fromMs' | 'untilMs'>): void {
    const { nowMs } = this;
    const isFirstOfMinute = this.latest.every(({ fromMs }) => fromMs < nowMs - (nowMs % minuteMs));
    const untilMs = nowMs + (isFirstOfMinute ? yieldMs.longest : yieldMs.usual);
    this.latest = [...this.unfinished(), { fromMs: nowMs, untilMs, ...yielding }];
    this.hasChanged = true;
  }

  /**
   * Ends a yield early if one of `tasks` took the slot or token that it left free. The pause before the next yield
   * depends on how long this one lasted.
   */
  noteTaken(types: number, tasks: readonly (ReadyPosition & { readonly limitKey: string | null })[]): void {
    for (const one of this.current) {
      const earlier = tasks.filter((task) => comparePositions(task, one.position) < 0);
      if (
        one.types === types ||
        !earlier.some(({ limitKey }) => [limitKey, wholeQueue].includes(one.limitKey))
      )
        continue;
      this.latest = this.latest.map((other) => (other === one ? { ...one, untilMs: this.nowMs } : other));
      this.hasChanged = true;
    }
  }

  private unfinished(): Yield[] {
    return this.latest.filter((one) => this.nowMs < pauseEndMs(one));
  }
}
