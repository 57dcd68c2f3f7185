const shownEntries = 80;
const shownCharacters = 400;

/** What a case saw, in order: printed lines, requests, responses and the suite's own actions. */
export class Transcript {
  readonly #startedAtMs = performance.now();
  readonly #entries: string[] = [];

  add(source: string, text: string): void {
    const seconds = ((performance.now() - this.#startedAtMs) / 1_000).toFixed(2);
    const shown = text.length > shownCharacters ? `${text.slice(0, shownCharacters)}…` : text;
    this.#entries.push(`${seconds.padStart(7)} ${source.padEnd(8)} ${shown}`);
  }

  toString(): string {
    const omitted = this.#entries.length - shownEntries;
    return [
      ...(omitted > 0 ? [`(${omitted} earlier entries)`] : []),
      ...this.#entries.slice(-shownEntries),
    ].join('\n');
  }
}
