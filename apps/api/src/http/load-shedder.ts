import { SpoolError, unavailable } from '../shared/spool-error.js';
import type { LoadClass } from './load-class.js';

/** Limits of the open requests of each class, and of the bytes of their bodies. */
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
/** Settling frees capacity, so its limits are twice as high. */
const settlingFactor = 2;

const tooMuchLoad = (): SpoolError =>
  unavailable('The service has more requests than it can hold: try again shortly.');

const tooMuchOfOne = (own: number, unit: string): SpoolError =>
  new SpoolError(
    'rate_limited',
    `This caller has ${own} ${unit} open at this replica, and one caller may use at most half of the capacity that others leave: wait for responses before you send more.`,
    { retryAfterSeconds: 1 },
  );

/**
 * Divides a capacity among holders: each may hold as much as it leaves free. One holder alone gets half, and there is
 * always something left for another one.
 */
class SharedCapacity {
  total = 0;
  private readonly held = new Map<string, number>();

  /** `unit` names what is held in the message of a refusal. */
  constructor(private readonly unit: string) {}

  /**
   * Takes an amount for a holder, within a limit. Throws `rate_limited` beyond its share, `unavailable` beyond the
   * limit.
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
  /** Moves the request from its address to its caller. Throws `rate_limited` beyond that caller's share. */
  assign(holder: string): void;
  /**
   * Counts bytes of the request's body. Throws `rate_limited` beyond the caller's share, `unavailable` beyond the
   * limit.
   */
  addBytes(bytes: number): void;
  /** Returns the share; further calls have no effect. */
  end(): void;
}

/** Rejects requests beyond a number of open requests, or of bytes in their bodies, in total and of each caller. */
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

  /** The number of open requests. */
  get openRequests(): number {
    return Object.values(this.open).reduce((sum, { total }) => sum + total, 0);
  }

  /** The number of bytes of bodies in memory. */
  get heldBytes(): number {
    return this.bytes.total + this.publicBytes.total;
  }

  /**
   * Admits a request of an address or a caller. Throws `rate_limited` beyond its share, `unavailable` beyond the limit.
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
