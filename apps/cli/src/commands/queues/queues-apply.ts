import {
  compareQueue,
  type ConfigurationCheck,
  type Queue,
  queueConfiguration,
  type QueueConfiguration,
  queueName,
  settingsOfQueue,
  splitUnknown,
  withShortRetention,
} from '@spool/contracts';
import type { CommandContext } from '../../context.js';
import type { ApplyCheck } from '../apply/apply-check.js';
import type { ApplyFile, Entry } from '../apply/apply-file.js';
import { unexpandedSecretIssue } from '../apply/apply-variables.js';
import type { Step } from '../apply/changes.js';
import { issuesOfUnknown, unknownOfQueue } from '../apply/later-settings.js';

type WantedQueue = Entry<QueueConfiguration>;

export const readQueues = (file: ApplyFile): WantedQueue[] =>
  file.read('queues', queueName, queueConfiguration);

/** The settings of a queue that this release knows. A value that only a later release allows stays as it is. */
export const configurationOf = (queue: Queue): QueueConfiguration => {
  const { known } = splitUnknown(queueConfiguration, settingsOfQueue(queue));
  return queueConfiguration.safeParse(known).data ?? (known as QueueConfiguration);
};

/** A push without `headers` keeps the stored ones, unlike every other setting that a file lacks. */
const keptHeadersOf = ({ push }: QueueConfiguration, present: Queue | undefined): string[] =>
  push === null || push.headers !== undefined ? [] : Object.keys(present?.push?.headers ?? {});

/** An issue for each `$NAME` that would be newly stored as a secret. */
const issuesOfSecrets = (
  { unexpandedSecrets, describe }: WantedQueue,
  { unchangedSecrets, warnings }: ConfigurationCheck,
): string[] => {
  // Spool warns a key that may not compare the stored secrets. Such a key cannot store one either.
  if (unchangedSecrets.length === 0 && warnings.length > 0) return [];
  return unexpandedSecrets
    .filter((path) => !unchangedSecrets.includes(`/${path.join('/')}`))
    .map((path) => describe(path, unexpandedSecretIssue));
};

/** The queues of a file beside those of Spool. */
export class QueueApply {
  /** The configuration of every queue after the file is applied. */
  readonly result = new Map<string, QueueConfiguration>();
  readonly #present: ReadonlyMap<string, Queue>;
  readonly #unwanted: readonly Queue[];

  constructor(
    private readonly context: CommandContext,
    private readonly wanted: readonly WantedQueue[],
    current: readonly Queue[],
    prune: boolean,
  ) {
    this.#present = new Map(current.map((queue) => [queue.name, queue]));
    if (!prune) for (const queue of current) this.result.set(queue.name, settingsOfQueue(queue));
    for (const { name, settings } of wanted) this.result.set(name, settings);
    this.#unwanted = current.filter(({ name }) => !this.result.has(name));
  }

  /** A queue comes after the one that it forwards to. */
  async planPuts(check: ApplyCheck): Promise<Step[]> {
    const depthOf = (name: string): number => chainOf(name, this.result).length;
    const steps: Step[] = [];
    for (const queue of this.wanted) steps.push(...(await this.#planPut(queue, check)));
    return steps.toSorted((left, right) => depthOf(left.name) - depthOf(right.name));
  }

  /** A queue comes before the one that it forwards to. */
  async planDeletions(check: ApplyCheck): Promise<Step[]> {
    const { queues } = this.context.client;
    for (const { name } of this.#unwanted) {
      const sources = [...this.#present, ...this.result].filter(
        ([, { deadLetter }]) => deadLetter.queue === name,
      );
      const assumedQueues = this.#assume(sources.map(([source]) => source));
      await check.ask(
        (_, message) => `--prune cannot delete queue ${name}. ${message} Or add the queue to the file.`,
        () => queues.check(name, { configuration: null, assumedQueues }),
      );
    }
    const depthOf = (name: string): number => chainOf(name, this.#present).length;
    return this.#unwanted
      .toSorted((left, right) => depthOf(right.name) - depthOf(left.name))
      .map(({ name }) => ({
        kind: 'queue',
        name,
        change: 'delete',
        settings: [],
        run: () => queues.delete(name),
      }));
  }

  async #planPut(entry: WantedQueue, check: ApplyCheck): Promise<Step[]> {
    const { name, settings: wanted, describe } = entry;
    const { queues } = this.context.client;
    const present = this.#present.get(name);
    const kept = keptHeadersOf(wanted, present);
    if (kept.length > 0)
      check.warn(
        describe(
          ['push'],
          `These stored headers are kept and still sent: ${kept.join(', ')}. To remove them, write headers: {}.`,
        ),
      );
    // A queue that the file has exactly as Spool lists it needs no call.
    if (present && compareQueue(configurationOf(present), wanted).outcome === 'unchanged') return [];
    const configuration = withShortRetention(wanted);
    const unknown = present === undefined ? [] : unknownOfQueue(present);
    const compare = () => check.compare(unknown, (query) => queues.declare(name, configuration, query));
    const changes = present && (await compare());
    if (changes?.length === 0) return [];
    const assumedQueues = this.#assume(
      chainOf(name, this.result).filter((target) => this.result.has(target)),
    );
    const checked = await check.ask(describe, () => queues.check(name, { configuration, assumedQueues }));
    for (const warning of checked.warnings) check.warn(describe([], warning));
    check.issues.push(...issuesOfUnknown(unknown, describe));
    if (checked.issues.length > 0) return [];
    check.issues.push(...issuesOfSecrets(entry, checked));
    const settings = changes ?? (await compare()).map((change) => ({ ...change, before: undefined }));
    // The queue is as the difference showed it, or the call is refused.
    const condition =
      present === undefined ? { onlyCreate: true as const } : { onlyVersion: present.version };
    const run = () => queues.put(name, configuration, { condition });
    return [{ kind: 'queue', name, change: present === undefined ? 'create' : 'replace', settings, run }];
  }

  /** How queues forward after the file is applied. */
  #assume(names: readonly string[]) {
    return [...new Set(names)].map((name) => ({
      name,
      forwardsTo: this.result.get(name)?.deadLetter.queue ?? null,
    }));
  }
}

/** The queues to which the dead tasks of a queue go, one after the other. */
const chainOf = (name: string, queues: ReadonlyMap<string, Pick<Queue, 'deadLetter'>>): string[] => {
  const chain: string[] = [];
  let next = queues.get(name)?.deadLetter.queue;
  for (; next !== undefined && !chain.includes(next); next = queues.get(next)?.deadLetter.queue)
    chain.push(next);
  return chain;
};
