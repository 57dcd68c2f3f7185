import type { Failover } from '../failovers/failover-run.js';

/** A textual change of a file of the built product. The text must occur in it exactly once. */
export interface Edit {
  /** The path from the root of the repository. */
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

/** A guard that is removed, or a decision that is made wrong. */
export interface Layer {
  readonly name: string;
  readonly edits: readonly Edit[];
}

/** The trouble in which the bug shows, while clients work. */
export type Trouble =
  | 'none'
  | 'kill-a-replica'
  | 'cut-before-commits'
  | 'cut-after-commits'
  | 'outside-deadlocks'
  | 'hang-ups'
  | 'pauses';

/** A deliberate bug, which the prover must detect for its own reason. */
export interface Control {
  readonly name: string;
  readonly layers: readonly Layer[];
  /** Matches the findings (`rule: text`) that the bug causes. */
  readonly reason: RegExp;
  readonly trouble: Trouble;
  /** The workload that must detect it, unless the usual traffic does. */
  readonly workload?:
    | 'commands'
    | 'limits'
    | 'overrides'
    | 'purges'
    | 'breaker'
    | 'hot-threads'
    | 'push'
    | 'pipelines'
    | 'joins'
    | 'expiry'
    | 'outbox'
    | 'early-tasks'
    | 'quiet-queues'
    | 'turns'
    | 'backlogs'
    | 'suspects'
    | 'bursts'
    | 'snapshot'
    | 'bookmarks';
  /** The failover that must detect it, in place of a workload. It needs MySQL. */
  readonly failover?: Failover;
  /** Set if few sequences of calls show the bug, or only a long wait does. A short run leaves it out. */
  readonly needsMinutes?: true;
}

export const api = (file: string, find: string, replace: string): Edit => ({
  file: `apps/api/dist/${file}`,
  find,
  replace,
});
export const engine = (file: string, find: string, replace: string): Edit => ({
  file: `libs/thread-engine/dist/${file}`,
  find,
  replace,
});

export const wrongEngine = (file: string, find: string, replace: string): Layer[] => [
  { name: 'the decision', edits: [engine(file, find, replace)] },
];
export const wrongApi = (file: string, find: string, replace: string): Layer[] => [
  { name: 'the guard', edits: [api(file, find, replace)] },
];
