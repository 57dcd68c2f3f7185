import { SpoolError, unavailable } from '../shared/spool-error.js';
import type { LoadClass } from './load-class.js';

/** Limits on the number of open requests per class, and on the total size of their bodies. */
export interface LoadLimits {
  readonly requests: number;
  readonly bodyBytes: number;
  /** The limit of body bytes for requests that need no credentials. */
  readonly publicBodyBytes: number;
}

const mebibyte = 1024 * 1024;
export const defaultLimits: LoadLimits = {
  requests: 10_000,
  bodyBytes: 256 * mebibyte,
  publicBodyBytes: 16 * mebibyte,
};
/** Requests that settle tasks get limits this many times higher, because they free up capacity. */
const settlingFactor = 2;

const tooMuchLoad = (): SpoolError =>
  unavailable('The service has more requests than it can hold: try again shortly.');

const tooMuchOfOne = (own: number, unit: string): SpoolError =>
  new SpoolError(
    'rate_limited',
    `This caller has ${own} ${unit} at this replica, and one caller may use at most half of the capacity that others leave: wait for responses before you send more.`,
    { retryAfterSeconds: 1 },
  );

/**
 * Shares a capacity fairly among holders (callers or IP addresses). A holder may take more only if its new total does
 * not exceed what is left free. A single holder therefore gets at most half, which leaves room for others.
 */
class SharedCapacity {
  total = 0;
  private readonly held = new Map<string, number>();

  /** `unit` is used in error messages, such as "open requests". */
  constructor(private readonly unit: string) {}

  /**
   * Reserves capacity. Throws `rate_limited` if the holder exceeds its share, or `unavailable` if `limit` is exceeded.
   */
  take(holder: string, amount: number, limit: number): void {
    const free = limit - this.total - amount;
    const own = this.held.get(holder) ?? 0;
    if (free < 0) throw tooMuchLoad();
    if (own > 0 && own + amount > free) throw tooMuchOfOne(own, this.unit);
    this.held.set(holder, own + amount);
    this.total += amount;
  }

  give(holder: string, amount: number): void {
    const left = (this.held.get(holder) ?? 0) - amount;
    if (left > 0) this.held.set(holder, left);
    else this.held.delete(holder);
    this.total -= amount;
  }
}

/** One open request's share of the load. */
export interface LoadShare {
  /**
   * Charges the request to its authenticated caller instead of its IP address. Throws `rate_limited` if that exceeds
   * the caller's share.
   */
  assign(holder: string): void;
  /**
   * Counts body bytes. Throws `rate_limited` if they exceed the caller's share, or `unavailable` if they exceed the
   * total limit.
   */
  addBytes(bytes: number): void;
  /** Releases the share. Further calls have no effect. */
  end(): void;
}

/** Rejects requests when too many are open or their bodies use too much memory, either in total or for one caller. */
export class LoadShedder {
  private readonly open: Readonly<Record<LoadClass, SharedCapacity>> = {
    settling: new SharedCapacity('open requests'),
    waiting: new SharedCapacity('open requests'),
    public: new SharedCapacity('open requests'),
    health: new SharedCapacity('open requests'),
    other: new SharedCapacity('open requests'),
  };
  private readonly bytes = new SharedCapacity('bytes of request bodies');
  private readonly publicBytes = new SharedCapacity('bytes of request bodies');

  constructor(private readonly limits: LoadLimits = defaultLimits) {}

  get openRequests(): number {
    return Object.values(this.open).reduce((sum, { total }) => sum + total, 0);
  }

  /** The total size of the request bodies in memory. */
  get heldBytes(): number {
    return this.bytes.total + this.publicBytes.total;
  }

  /**
   * Admits a request, and charges it to `firstHolder`, which is an address or a caller. Throws `rate_limited` if that
   * holder exceeds its share, or `unavailable` if the total limit is reached.
   */
  admit(loadClass: LoadClass, firstHolder: string): LoadShare {
    const factor = loadClass === 'settling' ? settlingFactor : 1;
    const requests = this.open[loadClass];
    const [bytes, maxBytes] =
      loadClass === 'public'
        ? [this.publicBytes, this.limits.publicBodyBytes]
        : [this.bytes, this.limits.bodyBytes * factor];
    const maxRequests = this.limits.requests * factor;
    requests.take(firstHolder, 1, maxRequests);
    let holder = firstHolder;
    let heldBytes = 0;
    let isEnded = false;
    return {
      assign: (nextHolder) => {
        if (isEnded || nextHolder === holder) return;
        requests.give(holder, 1);
        try {
          requests.take(nextHolder, 1, maxRequests);
          holder = nextHolder;
        } catch (error) {
          requests.take(holder, 1, Infinity);
          throw error;
        }
      },
      addBytes: (added) => {
        if (isEnded) return;
        bytes.take(holder, added, maxBytes);
        heldBytes += added;
      },
      end: () => {
        if (isEnded) return;
        isEnded = true;
        requests.give(holder, 1);
        bytes.give(holder, heldBytes);
      },
    };
  }
}
