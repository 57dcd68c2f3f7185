/** Keeps at least the last `size` keys that were set, and at most twice as many. */
export class RecentMap<Value> {
  #latest = new Map<string, Value>();
  #older = new Map<string, Value>();

  constructor(private readonly size: number) {}

  get(key: string): Value | undefined {
    return this.#latest.get(key) ?? this.#older.get(key);
  }

  set(key: string, value: Value): void {
    this.#latest.set(key, value);
    if (this.#latest.size < this.size) return;
    this.#older = this.#latest;
    this.#latest = new Map();
  }
}
