import { changeEvent } from '@spool/contracts';
import { createContext, use, useEffect, useSyncExternalStore } from 'react';
import type { Screen, ScreenChanges } from './screen.js';

export type LiveState = 'live' | 'paused' | 'reconnecting';

interface LiveStatus {
  readonly state: LiveState;
  /** Whether the screen polls because the event stream is not open. */
  readonly isPolling: boolean;
  /** The time of the last successful refresh in milliseconds; null before the first. */
  readonly confirmedAtMs: number | null;
}

const streamUrl = '/v1/events';
const reopenMs = 15_000;
/** The interval of reads without an event stream, and after a read that the service did not respond to. */
export const pollIntervalMs = 2_000;
const minRefreshIntervalMs = 1_000;
/** Heartbeats read the whole screen this often: changes that only the passing of time causes have no event. */
const wholeScreenIntervalMs = 10_000;
/** Of the time, the part in which a screen may read: a slow service is read less often. */
const maxReadingShare = 0.2;
const maxRefreshIntervalMs = 10_000;

/** The changes of an event; everything when it cannot be read. */
const changesOf = (data: unknown): ScreenChanges => {
  try {
    return changeEvent.parse(JSON.parse(String(data))).changes;
  } catch {
    return 'everything';
  }
};

/** The time without reads after a refresh of this duration. */
const restMs = (refreshMs: number): number =>
  Math.min(maxRefreshIntervalMs, Math.max(minRefreshIntervalMs, refreshMs / maxReadingShare - refreshMs));

/**
 * Schedules the refreshes of the screen: at most one a second after events of the service and less often when the service
 * is slow, every two seconds while the event stream is not open, and none while the tab is hidden or the operator has
 * paused.
 */
export class RefreshScheduler {
  readonly #screen: Pick<Screen, 'mark' | 'refresh'>;
  readonly #listeners = new Set<() => void>();
  #status: LiveStatus = { state: 'live', isPolling: true, confirmedAtMs: null };
  #stream: EventSource | undefined;
  #isPaused = false;
  #isRunning = false;
  #isRefreshing = false;
  #earliestRefreshMs = 0;
  #wholeScreenAtMs = 0;
  #refreshTimer: number | undefined;
  #reopenTimer: number | undefined;

  constructor(screen: Pick<Screen, 'mark' | 'refresh'>) {
    this.#screen = screen;
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  readonly status = (): LiveStatus => this.#status;

  /** Starts the refreshes, and returns the function that ends them. */
  readonly start = (): (() => void) => {
    document.addEventListener('visibilitychange', this.#adjust);
    this.#adjust();
    return () => {
      document.removeEventListener('visibilitychange', this.#adjust);
      this.#stop();
    };
  };

  /** Stops the refreshes until {@link resume}. */
  readonly pause = (): void => {
    this.#isPaused = true;
    this.#adjust();
  };

  readonly resume = (): void => {
    this.#isPaused = false;
    this.#adjust();
  };

  readonly #adjust = (): void => {
    if (this.#isPaused || document.hidden) {
      this.#stop();
      this.#setStatus({ state: 'paused' });
      return;
    }
    if (this.#isRunning) return;
    this.#isRunning = true;
    this.#openStream();
    this.#setStatus({ state: 'live' });
    this.#read('everything');
  };

  #stop(): void {
    this.#isRunning = false;
    window.clearTimeout(this.#refreshTimer);
    window.clearTimeout(this.#reopenTimer);
    this.#stream?.close();
    this.#stream = undefined;
    this.#status = { ...this.#status, isPolling: true };
  }

  #openStream(): void {
    const stream = new EventSource(streamUrl);
    this.#stream = stream;
    stream.addEventListener('open', () => this.#setPolling(false));
    stream.addEventListener('error', () => {
      if (stream !== this.#stream) return;
      this.#setPolling(true);
      // The browser does not reconnect after a response that is not a stream, such as a proxy's error page.
      if (stream.readyState === EventSource.CLOSED)
        this.#reopenTimer = window.setTimeout(() => this.#openStream(), reopenMs);
    });
    stream.addEventListener('change', ({ data }) => this.#read(changesOf(data)));
    stream.addEventListener('reset', () => this.#read('everything'));
    stream.addEventListener('alive', () => {
      // A read that is under way confirms for itself, or the service does not respond to it.
      if (this.#status.state === 'live' && !this.#isRefreshing)
        this.#setStatus({ confirmedAtMs: Date.now() });
      if (Date.now() - this.#wholeScreenAtMs >= wholeScreenIntervalMs) this.#read('everything');
      else this.#schedule(0);
    });
  }

  /** Reads again what shows these changes. */
  #read(changes: ScreenChanges): void {
    if (changes === 'everything') this.#wholeScreenAtMs = Date.now();
    this.#screen.mark(changes);
    this.#schedule(0);
  }

  #setPolling(isPolling: boolean): void {
    if (isPolling === this.#status.isPolling) return;
    this.#setStatus({ isPolling });
    if (this.#isRunning) this.#read('everything');
  }

  #schedule(delayMs: number): void {
    window.clearTimeout(this.#refreshTimer);
    const waitMs = Math.max(delayMs, this.#earliestRefreshMs - Date.now(), 0);
    this.#refreshTimer = window.setTimeout(() => void this.#refreshNow(), waitMs);
  }

  async #refreshNow(): Promise<void> {
    if (this.#isRefreshing) return this.#schedule(minRefreshIntervalMs);
    this.#isRefreshing = true;
    const startedAtMs = Date.now();
    const { isReached, isWaiting, readCount } = await this.#screen.refresh().finally(() => {
      this.#isRefreshing = false;
      this.#earliestRefreshMs = Date.now() + restMs(Date.now() - startedAtMs);
    });
    if (!this.#isRunning) return;
    if (!isReached) this.#setStatus({ state: 'reconnecting' });
    else if (readCount > 0 || !isWaiting) this.#setStatus({ state: 'live', confirmedAtMs: Date.now() });
    if (!isReached || this.#status.isPolling) {
      this.#screen.mark('everything');
      this.#schedule(pollIntervalMs);
    } else if (isWaiting) this.#schedule(minRefreshIntervalMs);
  }

  #setStatus(change: Partial<LiveStatus>): void {
    this.#status = { ...this.#status, ...change };
    for (const listener of this.#listeners) listener();
  }
}

/** Provides the scheduler of the screen. */
export const LiveUpdatesContext = createContext<RefreshScheduler | null>(null);

/** Keeps the screen live while the calling component is shown. */
export const useLiveUpdates = (): void => {
  const scheduler = use(LiveUpdatesContext);
  useEffect(() => scheduler?.start(), [scheduler]);
};

/** The status of the live updates, and the functions that pause and resume them. */
export const useLive = (): LiveStatus & Pick<RefreshScheduler, 'pause' | 'resume'> => {
  const scheduler = use(LiveUpdatesContext);
  if (scheduler === null) throw new Error('useLive requires a LiveUpdatesContext.');
  const status = useSyncExternalStore(scheduler.subscribe, scheduler.status);
  return { ...status, pause: scheduler.pause, resume: scheduler.resume };
};
