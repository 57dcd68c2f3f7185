import { mkdtemp, rm } from 'node:fs/promises';
import { availableParallelism, tmpdir } from 'node:os';
import path from 'node:path';
import { gatewayCases } from './cases/gateways.js';
import { leaseCases } from './cases/leases.js';
import { lostResponseCases } from './cases/lost-responses.js';
import { outageCases } from './cases/outages.js';
import { outcomeCases } from './cases/outcomes.js';
import { pauseCases } from './cases/pauses.js';
import { producerCases } from './cases/producers.js';
import { shutdownCases } from './cases/shutdown.js';
import { stopCases } from './cases/stops.js';
import { Installation } from './installation.js';
import { type Case, Stage, type Surroundings } from './stage.js';

/** Leases run in real time, and more programs than this can make each other late on two cores. */
const maxRunningCases = 8;

/** The long cases come first, so that the run does not end with one of them alone. */
export const cases: readonly Case[] = [
  ...outageCases,
  ...stopCases,
  ...leaseCases,
  ...shutdownCases,
  ...lostResponseCases,
  ...gatewayCases,
  ...outcomeCases,
  ...pauseCases,
  ...producerCases,
];

export interface Verdict {
  readonly name: string;
  /** Null if the case passed. The report has the rule, the finding and the transcript. */
  readonly failure: { readonly finding: string; readonly report: string } | null;
}

interface SuiteOptions extends Omit<Surroundings, 'directory'> {
  /** A database server on this machine, with an account that may create databases. */
  readonly serverUrl: string;
  readonly selected?: readonly Case[];
  readonly onVerdict?: (verdict: Verdict) => void;
}

const judge = async (tested: Case, stage: Stage, opened: Promise<void>): Promise<Verdict> => {
  const { name, rule, source } = tested;
  try {
    await opened;
    await tested.run(stage);
    stage.checkRules();
    return { name, failure: null };
  } catch (error) {
    const finding = stage.referee.violation ?? (error instanceof Error ? error.message : String(error));
    const report = `Rule:  ${rule}\n       docs/reference/${source}\nFound: ${finding}\n\n${stage.transcript.toString()}\n`;
    return { name, failure: { finding, report } };
  } finally {
    await stage.close();
  }
};

/** Makes a queue that runs its jobs in order, and at most this many at once. */
const limitedTo = (most: number) => {
  const running = new Set<Promise<unknown>>();
  return async <Result>(job: () => Promise<Result>): Promise<Result> => {
    while (running.size >= most) await Promise.race(running);
    const result = job();
    const ended: Promise<unknown> = Promise.allSettled([result]).then(() => running.delete(ended));
    running.add(ended);
    return result;
  };
};

/** Runs the cases side by side. Only one program per core is starting at any time, so that none starves the others. */
export const runSuite = async ({
  serverUrl,
  selected = cases,
  onVerdict,
  ...given
}: SuiteOptions): Promise<Verdict[]> => {
  const directory = await mkdtemp(path.join(tmpdir(), 'spool-conformance-'));
  const installations = new Map<Case | 'shared', Promise<Installation>>();
  const queueRun = limitedTo(maxRunningCases);
  const queueStart = limitedTo(availableParallelism());
  const start = async (tested: Case) => {
    if (given.signal?.aborted === true) return null;
    const owner = tested.hasOwnSpool ? tested : 'shared';
    const spool = installations.get(owner) ?? Installation.start(serverUrl, directory);
    installations.set(owner, spool);
    const stage = new Stage(tested, await spool, { directory, ...given });
    const opened = stage.open();
    await Promise.allSettled([opened]);
    return { stage, opened };
  };
  const run = async (tested: Case): Promise<Verdict[]> => {
    const started = await queueStart(() => start(tested));
    if (started === null) return [];
    const verdict = await judge(tested, started.stage, started.opened);
    onVerdict?.(verdict);
    return [verdict];
  };
  const runs = selected.map((tested) => queueRun(() => run(tested)));
  try {
    return (await Promise.all(runs)).flat();
  } finally {
    await Promise.allSettled(runs);
    await Promise.allSettled([...installations.values()].map(async (spool) => (await spool).close()));
    await rm(directory, { recursive: true, force: true });
  }
};
