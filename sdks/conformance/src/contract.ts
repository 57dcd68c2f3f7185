/** The payload of a task, which the program under test obeys. README.md describes each field. */
export interface Order {
  readonly log?: string;
  readonly progress?: string;
  readonly sleepMs?: number;
  readonly waitFor?: string;
  readonly onStop?: 'return' | 'finish';
  readonly ignoreStopUntil?: string;
  readonly blockUntil?: string;
  readonly crash?: boolean;
  readonly followUpQueue?: string;
  readonly fail?: string;
  readonly failUntil?: string;
  readonly pauseMs?: number;
  readonly retryable?: boolean;
  readonly retryAfterMs?: number;
  readonly returnFunction?: boolean;
  readonly returnError?: boolean;
  readonly text?: string;
  readonly serial?: unknown;
  readonly amount?: unknown;
}

export const orderType = 'order';
