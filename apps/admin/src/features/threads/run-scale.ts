/**
 * The scale of a timeline that shortens the pauses between runs, which would otherwise leave the runs no room.
 *
 * A shortened pause is drawn as a dotted line.
 */
import type { TimeSpan } from '../../ui/charts/time-axis.js';

/** A time without a run, and its span on the timeline. */
export interface Pause {
  readonly real: TimeSpan;
  readonly drawn: TimeSpan;
}

export interface RunScale {
  readonly pauses: readonly Pause[];
  readonly toDrawn: (span: TimeSpan) => TimeSpan;
  readonly toReal: (span: TimeSpan) => TimeSpan;
}

export const lengthOf = ({ fromMs, toMs }: TimeSpan): number => toMs - fromMs;

/** The length of a shortened pause, as a share of the average run. */
const pauseShare = 0.4;

const convert = (pauses: readonly Pause[], from: keyof Pause, to: keyof Pause) => {
  const at = (ms: number): number => {
    const pause = pauses.findLast((one) => one[from].fromMs <= ms);
    if (pause === undefined) return ms;
    const [source, target] = [pause[from], pause[to]];
    if (ms >= source.toMs) return target.toMs + (ms - source.toMs);
    return target.fromMs + ((ms - source.fromMs) / lengthOf(source)) * lengthOf(target);
  };
  return ({ fromMs, toMs }: TimeSpan): TimeSpan => ({ fromMs: at(fromMs), toMs: at(toMs) });
};

/** `runs` are in the order of their starts. A pause that is longer than the average run is shortened. */
export const scaleOf = (runs: readonly TimeSpan[]): RunScale => {
  const averageMs = Math.max(1, runs.reduce((sum, run) => sum + lengthOf(run), 0) / runs.length);
  const pauses: Pause[] = [];
  let [endMs, savedMs] = [runs[0]?.fromMs ?? 0, 0];
  for (const run of runs) {
    const real = { fromMs: endMs, toMs: run.fromMs };
    if (lengthOf(real) > averageMs) {
      const drawn = { fromMs: endMs - savedMs, toMs: endMs - savedMs + averageMs * pauseShare };
      pauses.push({ real, drawn });
      savedMs += lengthOf(real) - lengthOf(drawn);
    }
    endMs = Math.max(endMs, run.toMs);
  }
  return { pauses, toDrawn: convert(pauses, 'real', 'drawn'), toReal: convert(pauses, 'drawn', 'real') };
};
