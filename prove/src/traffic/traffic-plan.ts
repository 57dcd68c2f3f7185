import type { QueueSettings } from '@spool/oracle/installation.js';
import { Random } from '../random.js';

/** The queues of the traffic, for service and model. A thread has members in all but `own`, which has its own threads. */
export const trafficQueues: readonly QueueSettings[] = [
  {
    name: 'plain',
    maxAttempts: 3,
    backoff: { type: 'fixed', initialMs: 20, factor: 1, maxMs: 20 },
    keepaliveTimeoutMs: 5_000,
    maxRunMs: 6_000,
  },
  {
    name: 'fair',
    maxAttempts: 2,
    backoff: { type: 'exponential', initialMs: 10, factor: 2, maxMs: 40 },
    keepaliveTimeoutMs: 5_000,
    ordering: 'fair',
  },
  {
    name: 'own',
    maxAttempts: 2,
    backoff: { type: 'exponential', initialMs: 15, factor: 3, maxMs: 30 },
    keepaliveTimeoutMs: 5_000,
    threadScope: 'queue',
  },
  {
    name: 'forwarding',
    maxAttempts: 2,
    backoff: { type: 'fixed', initialMs: 25, factor: 1, maxMs: 25 },
    keepaliveTimeoutMs: 5_000,
    deadLetter: { mode: 'forward', queue: 'plain' },
  },
];

/** The names of these queues. */
export const trafficQueueNames: readonly string[] = trafficQueues.map(({ name }) => name);

/** A random one of these queues, mostly one whose threads span queues. */
export const randomQueue = (random: Random): string =>
  random.pick(['plain', 'plain', 'fair', 'fair', 'own', 'forwarding']) ?? 'plain';

/** The amount of traffic. */
export interface TrafficPlan {
  readonly producers: number;
  readonly workers: number;
  readonly operators: number;
  /** The number of threads that get new members at one time. They change, which bounds the size of each history. */
  readonly concurrentThreads: number;
  readonly threadLifetimeMs: number;
  /** The number of live tasks at which producers wait. */
  readonly maxLive: number;
  /** Whether {@link BurstTraffic} runs beside the other clients. */
  readonly hasBursts: boolean;
  /** The queues in which most tasks have a limit key. */
  readonly keyedQueues: readonly string[];
}

/** Traffic with every kind of call, dense enough for concurrent calls on one thread. */
export const denseTraffic: TrafficPlan = {
  producers: 3,
  workers: 8,
  operators: 2,
  concurrentThreads: 10,
  threadLifetimeMs: 2_500,
  maxLive: 120,
  hasBursts: true,
  keyedQueues: ['fair', 'own'],
};

/** 64 clients for the same few threads, so that many calls wait for the locks of each thread. */
export const crowdedTraffic: TrafficPlan = { ...denseTraffic, producers: 8, workers: 52, operators: 4 };

/** Denser traffic on fewer threads, which shows a bug sooner. */
export const controlTraffic: TrafficPlan = {
  ...denseTraffic,
  concurrentThreads: 5,
  threadLifetimeMs: 2_000,
  maxLive: 80,
  hasBursts: false,
};

/** Nothing but calls that share transactions across queues. */
export const onlyBursts: TrafficPlan = { ...denseTraffic, producers: 0, workers: 0, operators: 0 };
