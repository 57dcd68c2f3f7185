const maxMessages = 100;
/** A message can quote a key or a value of any length. */
const maxCharacters = 4_000;

const shortened = (line: string): string =>
  line.length > maxCharacters
    ? `${line.slice(0, maxCharacters / 2)}…${line.slice(-maxCharacters / 2)}`
    : line;

/** The first issues or warnings of a file, which can have one for each of its values. */
export class Messages {
  count = 0;
  readonly #first: string[] = [];

  constructor(private readonly noun: 'issues' | 'warnings') {}

  get hasMore(): boolean {
    return this.count > maxMessages;
  }

  get lines(): string[] {
    const more = `The file has more ${this.noun}. Only the first ${maxMessages} are shown.`;
    return this.hasMore ? [...this.#first, more] : [...this.#first];
  }

  add(describe: () => string): void {
    this.count += 1;
    // A slice would keep the whole message in memory.
    if (!this.hasMore) this.#first.push(structuredClone(shortened(describe())));
  }
}
