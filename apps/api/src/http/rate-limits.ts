import { Inject, Injectable } from '@nestjs/common';
import type { Route } from '@spool/contracts';
import type { FastifyReply } from 'fastify';
import { type Config, CONFIG } from '../config/config.js';
import type { Caller } from '../shared/caller.js';
import { SpoolError } from '../shared/spool-error.js';
import { addressGroupOf } from './client-address.js';
import { healthRoutes, type LoadClass, loadClassOf } from './load-class.js';

interface Bucket {
  tokens: number;
  filledAtMs: number;
}

const maxSubjects = 50_000;

/**
 * Limits the requests per second of each subject (an IP address or a caller). Each subject has an in-memory token
 * bucket that holds one second's allowance. Requests that settle tasks free up capacity, so they may overdraw the
 * bucket by another second's allowance.
 */
export class RateLimit {
  private readonly buckets = new Map<string, Bucket>();

  /** A `perSecond` of 0 disables the limit. `subjectKind`, such as "address", is used in the error message. */
  constructor(
    private readonly perSecond: number,
    private readonly subjectKind: string,
    private readonly readClockMs: () => number = () => performance.now(),
  ) {}

  /**
   * Counts a request, and reports the allowance in its reply. Throws `rate_limited` when the subject exceeds the limit.
   */
  take(subject: string, loadClass: LoadClass, reply?: FastifyReply): void {
    if (this.perSecond === 0) return;
    const bucket = this.bucketOf(subject);
    const least = loadClass === 'settling' ? 1 - this.perSecond : 1;
    const isExceeded = bucket.tokens < least;
    if (!isExceeded) bucket.tokens -= 1;
    if (reply !== undefined) this.report(bucket, reply);
    if (isExceeded) throw this.exceeded(least - bucket.tokens);
  }

  /** Sets the RateLimit headers, unless another limit has already reported fewer remaining requests. */
  private report({ tokens }: Bucket, reply: FastifyReply): void {
    const remaining = Math.max(0, Math.floor(tokens));
    if (remaining > Number(reply.getHeader('ratelimit-remaining') ?? Infinity)) return;
    reply.headers({
      'ratelimit-limit': this.perSecond,
      'ratelimit-remaining': remaining,
      'ratelimit-reset': Math.ceil(1 - tokens / this.perSecond),
    });
  }

  /** Refills and returns the subject's bucket. Evicts the least recently used bucket if there are too many. */
  private bucketOf(subject: string): Bucket {
    const now = this.readClockMs();
    const bucket = this.buckets.get(subject) ?? { tokens: this.perSecond, filledAtMs: now };
    const earned = ((now - bucket.filledAtMs) / 1_000) * this.perSecond;
    bucket.tokens = Math.min(this.perSecond, bucket.tokens + earned);
    bucket.filledAtMs = now;
    this.buckets.delete(subject);
    this.buckets.set(subject, bucket);
    const [oldest] = this.buckets.keys();
    if (this.buckets.size > maxSubjects && oldest !== undefined) this.buckets.delete(oldest);
    return bucket;
  }

  private exceeded(missingTokens: number): SpoolError {
    return new SpoolError(
      'rate_limited',
      `This replica accepts ${this.perSecond} requests per second from one ${this.subjectKind}: send fewer, larger batches.`,
      { retryAfterSeconds: missingTokens / this.perSecond },
    );
  }
}

/** The limits of requests per second: by address before authentication, by key or operator after it. */
@Injectable()
export class RateLimits {
  private readonly byAddress: RateLimit;
  private readonly byCaller: RateLimit;

  constructor(@Inject(CONFIG) config: Config) {
    this.byAddress = new RateLimit(config.addressRequestsPerSecond, 'address');
    this.byCaller = new RateLimit(config.callerRequestsPerSecond, 'API key or operator');
  }

  /** Counts a request against its address's limit, and throws `rate_limited` if over. Health checks are exempt. */
  admitAddress(address: string, route: Route | undefined, reply: FastifyReply): void {
    if (!healthRoutes.has(route)) this.byAddress.take(addressGroupOf(address), loadClassOf(route), reply);
  }

  /** Counts a request against its caller's limit, and throws `rate_limited` if the limit is exceeded. */
  admitCaller({ name }: Caller, route: Route, reply: FastifyReply): void {
    this.byCaller.take(name, loadClassOf(route), reply);
  }
}
