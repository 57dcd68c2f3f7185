import { mkdtemp, rm } from 'node:fs/promises';
import { availableParallelism, tmpdir } from 'node:os';
import path from 'node:path';
import { gatewayCases } from './cases/gateways.js';
import { leaseCases } from './cases/leases.js';
import { lostResponseCases } from './cases/lost-responses.js';
import { outageCases } from './cases/outages.js';
import { outcomeCases } from './cases/outcomes.js';
import { producerCases } from './cases/producers.js';
import { shutdownCases } from './cases/shutdown.js';
import { stopCases } from './cases/stops.js';
import { Installation } from './installation.js';
import { type Case, Stage, type Surroundings } from './stage.js';

/** The long cases come first, so that they wait while the others start. */
export const cases: readonly Case[] = [
  ...outageCases,
  ...stopCases,
  ...leaseCases,
  ...shutdownCases,
  ...lostResponseCases,
  ...gatewayCases,
  ...outcomeCases,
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

/** Runs the cases side by side. Only one program per core is starting at any time, so that none starves the others. */
export const runSuite = async ({
  serverUrl,
  selected = cases,
  onVerdict,
  ...given
}: SuiteOptions): Promise<Verdict[]> => {
  const directory = await mkdtemp(path.join(tmpdir(), 'spool-conformance-'));
  const installations = new Map<Case | 'shared', Promise<Installation>>();
  const verdicts: Promise<Verdict>[] = [];
  const waiting = selected.values();
  const startCases = async (): Promise<void> => {
    for (const tested of waiting) {
      if (given.signal?.aborted === true) return;
      const owner = tested.hasOwnSpool ? tested : 'shared';
      const spool = installations.get(owner) ?? Installation.start(serverUrl, directory);
      installations.set(owner, spool);
      const stage = new Stage(tested, await spool, { directory, ...given });
      const opened = stage.open();
      const verdict = judge(tested, stage, opened);
      verdicts.push(verdict);
      void verdict.then(onVerdict);
      await Promise.allSettled([opened]);
    }
  };
  try {
    const lanes = await Promise.allSettled(Array.from({ length: availableParallelism() }, startCases));
    const judged = await Promise.all(verdicts);
    for (const lane of lanes) if (lane.status === 'rejected') throw lane.reason;
    return judged;
  } finally {
    await Promise.allSettled([...installations.values()].map(async (spool) => (await spool).close()));
    await rm(directory, { recursive: true, force: true });
  }
};
