const sweepFrom = 1_000;

/** A set of names in which each entry expires after its own time to live. */
export class Marks {
  private readonly untilMs = new Map<string, number>();
  private sweepAt = sweepFrom;

  add(name: string, forMs: number): void {
    if (this.untilMs.size >= this.sweepAt) {
      for (const known of this.untilMs.keys()) this.has(known);
      this.sweepAt = sweepFrom + 2 * this.untilMs.size;
    }
    this.untilMs.set(name, Math.max(performance.now() + forMs, this.untilMs.get(name) ?? 0));
  }

  delete(name: string): void {
    this.untilMs.delete(name);
  }

  has(name: string): boolean {
    const untilMs = this.untilMs.get(name);
    if (untilMs === undefined) return false;
    if (performance.now() < untilMs) return true;
    this.untilMs.delete(name);
    return false;
  }
}
