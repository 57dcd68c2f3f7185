/** A read that asks for its turn to use a connection. */
export interface ReadRequest {
  /** The name of the waiting line for a short read. Each line is served in order, and the lines take turns. */
  readonly line: string;
  /** The queue that is read. Null if the read covers several queues, or if its queue is unknown. */
  readonly queue: string | null;
  readonly isLong: boolean;
  readonly begin: () => void;
}

/** Long reads leave this many connections to short reads, if the pool is large enough. */
const reservedForShortReads = 2;

/**
 * Limits reads to half of a pool's connections. Each queue may have one long read at a time. All reads whose `queue` is
 * null are treated as if they belonged to one extra queue.
 */
export class ReadLimiter {
  private readonly maxRunning: number;
  private readonly running = new Set<ReadRequest>();
  private readonly long = new Map<string | null, ReadRequest>();
  private readonly waitingLong = new Set<ReadRequest>();
  private readonly lines = new Map<string, Set<ReadRequest>>();

  constructor(poolSize: number) {
    this.maxRunning = Math.max(1, Math.floor(poolSize / 2));
  }

  /** Calls `begin` when the read may run, which may be at once. */
  request(read: ReadRequest): void {
    if (read.isLong) this.waitingLong.add(read);
    else this.lines.set(read.line, (this.lines.get(read.line) ?? new Set()).add(read));
    this.fill();
  }

  isRunning(read: ReadRequest): boolean {
    return this.running.has(read);
  }

  /** Counts a read as long. Returns false if the limits allow no further long read. */
  prolong(read: ReadRequest): boolean {
    if (this.long.has(read.queue) || this.long.size >= Math.max(1, this.maxRunning - reservedForShortReads))
      return false;
    this.long.set(read.queue, read);
    return true;
  }

  /** Removes a running or waiting read, and starts the next reads. */
  release(read: ReadRequest): void {
    this.running.delete(read);
    this.waitingLong.delete(read);
    if (this.long.get(read.queue) === read) this.long.delete(read.queue);
    const line = this.lines.get(read.line);
    if (line?.delete(read) === true && line.size === 0) this.lines.delete(read.line);
    this.fill();
  }

  private fill(): void {
    while (this.running.size < this.maxRunning) {
      const next = this.takeLong() ?? this.takeShort();
      if (next === undefined) return;
      this.running.add(next);
      next.begin();
    }
  }

  private takeLong(): ReadRequest | undefined {
    const next = [...this.waitingLong].find((read) => this.prolong(read));
    if (next !== undefined) this.waitingLong.delete(next);
    return next;
  }

  private takeShort(): ReadRequest | undefined {
    const [line = new Set<ReadRequest>()] = this.lines.values();
    const [next] = line;
    if (next === undefined) return undefined;
    line.delete(next);
    this.lines.delete(next.line);
    if (line.size > 0) this.lines.set(next.line, line);
    return next;
  }
}
