/** A healthy replica responds to each call within this time, beyond the wait that the call asks for. */
export const answerWithinMs = 10_000;
/** After a stall, the replicas first work off the calls that have piled up. */
const catchUpMs = 5_000;

/** By `performance.now()`. */
interface Period {
  readonly fromMs: number;
  untilMs: number;
}

/** The calls whose clients gave up waiting, and the times at which a fault may have caused that. */
export class UnansweredCalls {
  private readonly calls: (Period & { readonly call: string })[] = [];
  private readonly stalls: Period[] = [];

  /** Sends a call, and notes if its time runs out. A client that hangs up early on purpose is not noted. */
  async watch<Result>(
    call: string,
    timeoutMs: number,
    send: (signal: AbortSignal) => Promise<Result>,
  ): Promise<Result> {
    const fromMs = performance.now();
    const signal = AbortSignal.timeout(timeoutMs);
    try {
      return await send(signal);
    } catch (error) {
      if (signal.aborted && timeoutMs >= answerWithinMs)
        this.calls.push({ call, fromMs, untilMs: performance.now() });
      throw error;
    }
  }

  /** Runs a fault that may keep every replica from responding. */
  async excuseDuring(fault: () => Promise<void>): Promise<void> {
    const stall = { fromMs: performance.now(), untilMs: Infinity };
    this.stalls.push(stall);
    try {
      await fault();
    } finally {
      stall.untilMs = performance.now() + catchUpMs;
    }
  }

  /** The calls that no fault excuses. */
  get unexcused(): string[] {
    return this.calls
      .filter(
        (call) => !this.stalls.some(({ fromMs, untilMs }) => fromMs < call.untilMs && call.fromMs < untilMs),
      )
      .map(({ call }) => call);
  }
}
