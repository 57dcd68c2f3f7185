import type { ServerKind } from '@spool/test-bed/database-server.js';
import type { Counts, Finding } from './history.js';
import type { Installation, InstallationOptions } from './installation.js';

/** A fault that a stage injected, and how long it affected the clients. */
export interface Outage {
  readonly fault: string;
  /** The longest time without a response, from the fault on. */
  readonly unavailableMs: number;
  /** The longest time without progress of a thread, from the fault on. */
  readonly untilPromotedMs: number;
}

/** The result of a deliberate bug. */
export interface ControlRun {
  readonly name: string;
  /** Whether it was detected for its own reason. */
  readonly isDetected: boolean;
  readonly detectedBy: string | null;
  /** Why the bug could not show on this machine. */
  readonly shortfall?: string;
  /** For each layer, a sentence about the product without this layer alone. */
  readonly layers: readonly string[];
}

/** The result of a stage. */
export interface StageResult {
  readonly counts: Partial<Counts>;
  /** Whether the stage cannot run on this machine. */
  readonly isSkipped?: true;
  readonly findings: readonly Finding[];
  /** What the stage needs, and could not bring about on this machine. Without a finding, the stage is then undecided. */
  readonly shortfalls?: readonly string[];
  readonly latenciesMs?: readonly number[];
  readonly outages?: readonly Outage[];
  readonly controls?: readonly ControlRun[];
  /** Further sentences for the report. */
  readonly notes?: readonly string[];
}

/** The context of a stage. */
export interface StageContext {
  readonly seed: number;
  /** The path of a shrunk failure that is to be repeated; null otherwise. */
  readonly path: string | null;
  /**
   * The time at which a stage stops its calls, by `performance.now()`. It is at least some seconds after the last
   * `open`, so read it after that.
   */
  readonly deadlineMs: number;
  /** The server's kind and version, such as `mariadb 10.11.19`. */
  readonly server: string;
  /** The server's kind, for a stage that starts its own. */
  readonly kind: ServerKind;
  /**
   * Starts replicas over a new database. After the stage they must have repaired nothing, the consistency check must
   * find nothing, and they are stopped.
   */
  readonly open: (options?: InstallationOptions) => Promise<Installation>;
  /** The same for a modified product. The stage checks and closes it itself. */
  readonly openModified: (options: InstallationOptions) => Promise<Installation>;
  /** Registers a function that runs after the replicas have stopped, the last one first. */
  readonly onClose: (close: () => Promise<void> | void) => void;
  /** Names records that are written beside the calls if the stage fails. The list may still grow. */
  readonly keep: (title: string, records: readonly unknown[]) => void;
  /** Whether there is time for every deliberate bug. */
  readonly isLong: boolean;
  readonly log: (text: string) => void;
}

/** One way to try to break a guarantee. */
export interface Stage {
  /** The name for `--only`. */
  readonly name: string;
  /** A sentence for the report. */
  readonly description: string;
  /** The share of a run's time, relative to the other stages. A stage of weight 0 runs once, before that time starts. */
  readonly weight: number;
  /** With less time than this the stage is skipped, unless it is the only one. */
  readonly minMs?: number;
  /** Set if the stage takes minutes whatever its share, so that a short run has it only if `--only` names it. */
  readonly needsMinutes?: true;
  /** The kind of server that the stage needs. Without such a server it gets another kind, and must skip itself. */
  readonly kind?: ServerKind;
  /** With fewer calls than this the stage has shown nothing, and is undecided. */
  readonly minOperations: number;
  run(context: StageContext): Promise<StageResult>;
}

/** How long a stage goes on after its deadline until it has made its minimum of calls. */
const extensionMs = 30_000;

/** Whether a stage goes on at a time of `performance.now()`, after so many calls. */
export const goesOn = (
  { minOperations }: Pick<Stage, 'minOperations'>,
  { deadlineMs }: Pick<StageContext, 'deadlineMs'>,
  operations: number,
): boolean => {
  const now = performance.now();
  return now < deadlineMs || (operations < minOperations && now < deadlineMs + extensionMs);
};

/** The verdict on a run of a stage. An undecided stage has shown nothing, neither a violation nor its absence. */
export type Verdict = 'held' | 'broken' | 'undecided' | 'skipped';

/** The largest share of threads that a stage may leave undecided. */
const maxUndecidedShare = 0.05;

/** Why a stage without findings has shown nothing; null if it has shown enough. */
export const reasonUndecided = (
  { minOperations }: Pick<Stage, 'minOperations'>,
  { counts, shortfalls = [] }: Pick<StageResult, 'counts' | 'shortfalls'>,
): string | null => {
  const { operations = 0, threads = 0, undecided = 0 } = counts;
  if (operations < minOperations) return `${operations} calls instead of at least ${minOperations}`;
  if (undecided > threads * maxUndecidedShare) return `${undecided} of ${threads} threads were not decided`;
  return shortfalls.length === 0 ? null : shortfalls.join('; ');
};

/** Decides what a run of a stage has shown. */
export const verdictOf = (stage: Pick<Stage, 'minOperations'>, result: StageResult): Verdict => {
  if (result.findings.length > 0) return 'broken';
  if (result.isSkipped === true) return 'skipped';
  return reasonUndecided(stage, result) === null ? 'held' : 'undecided';
};
