/** The ratio between the upper and lower bound of a histogram bin. A quantile is therefore at most 8 % too high. */
const binFactor = 1.08;
const binsPerLog = 1 / Math.log(binFactor);

const binOf = (ms: number): number => (ms === 0 ? -1 : Math.floor(Math.log(ms) * binsPerLog));

interface Bin {
  count: number;
  maxMs: number;
}

/**
 * A sparse histogram of durations with narrow bins. Each bin keeps its longest duration, so every quantile is an
 * observed value. Merging sketches loses no further precision.
 */
export class DurationSketch {
  private readonly bins = new Map<number, Bin>();

  get count(): number {
    let sum = 0;
    for (const { count } of this.bins.values()) sum += count;
    return sum;
  }

  add(ms: number, count = 1): void {
    const maxMs = Math.max(0, Math.round(ms));
    this.addToBin(binOf(maxMs), maxMs, count);
  }

  addAll(other: DurationSketch): void {
    for (const [index, { maxMs, count }] of other.bins) this.addToBin(index, maxMs, count);
  }

  /** Adds a sketch in the form of {@link toText}. */
  addText(text: string | null): void {
    if (text === null || text === '') return;
    for (const entry of text.split(' ')) {
      const at = entry.indexOf('x');
      this.add(Number(entry.slice(at + 1)), Number(entry.slice(0, at)));
    }
  }

  /** The count and the longest duration of each bin: `40x1123 1x2900`. */
  toText(): string {
    return this.sorted()
      .map(({ count, maxMs }) => `${count}x${maxMs}`)
      .join(' ');
  }

  /** The quantile by nearest rank (`part` is 0 to 1) in milliseconds; null without durations. */
  quantile(part: number): number | null {
    let rank = Math.ceil(part * this.count);
    for (const { count, maxMs } of this.sorted()) {
      rank -= count;
      if (rank <= 0) return maxMs;
    }
    return null;
  }

  private sorted(): Bin[] {
    return [...this.bins.values()].sort((left, right) => left.maxMs - right.maxMs);
  }

  private addToBin(index: number, maxMs: number, count: number): void {
    const bin = this.bins.get(index);
    if (bin === undefined) this.bins.set(index, { count, maxMs });
    else {
      bin.count += count;
      bin.maxMs = Math.max(bin.maxMs, maxMs);
    }
  }
}
