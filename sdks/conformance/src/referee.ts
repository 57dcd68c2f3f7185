import { dequeueIdHeader } from '@spool/contracts';
import { leasesOf, type Reply, type Request, tokensOf } from './messages.js';

/** One call of the handler. */
export interface Run {
  readonly id: string;
  readonly token: string;
  readonly process: number;
  isStopped: boolean;
  hasEnded: boolean;
}

/** Follows the lines and requests of a case, and checks the rules that hold in every case. */
export class Referee {
  /** By lease token, in the order of their starts. */
  readonly runs = new Map<string, Run>();
  /** The lines of a producer. */
  readonly answers: string[] = [];
  /** The first broken rule. */
  violation: string | null = null;
  readonly #open = new Set<Run>();
  readonly #keys = new Map<string, string>();
  readonly #dequeueIds = new Set<string>();

  constructor(private readonly slots: number) {}

  onLine(process: number, line: string): void {
    if (/^(enqueued|result|error) /.test(line)) this.answers.push(line);
    if (line.startsWith('called '))
      this.violation ??= 'The worker called the function that a handler returned.';
    const [, word, id = '', token = ''] = /^(start|stop|end) (\d+) (\d+)$/.exec(line) ?? [];
    if (word === 'start') this.#start({ id, token, process, isStopped: false, hasEnded: false });
    const run = this.runs.get(token);
    if (run === undefined) return;
    if (word === 'stop') run.isStopped = true;
    if (word === 'end') {
      run.hasEnded = true;
      this.#open.delete(run);
    }
  }

  onRequest(request: Request): void {
    for (const action of ['complete', 'fail', 'release'] as const)
      for (const token of tokensOf(request, action)) {
        const run = this.runs.get(token);
        if (run?.hasEnded === false)
          this.violation ??= `The worker tried to ${action} task ${run.id} while its handler was still running.`;
      }
    const dequeueId = request.headers[dequeueIdHeader];
    if (typeof dequeueId !== 'string') return;
    if (this.#dequeueIds.has(dequeueId))
      this.violation ??= `Every try needs a new Spool-Dequeue-Id, but ${dequeueId} came twice.`;
    this.#dequeueIds.add(dequeueId);
  }

  onReply(reply: Reply): void {
    for (const { id, threadId } of leasesOf(reply))
      this.#keys.set(id, threadId === null ? id : `thread ${threadId}`);
  }

  #start(run: Run): void {
    const others = [...this.#open].filter(({ process }) => process === run.process);
    const rival = others.find(({ id }) => this.#keys.get(id) === this.#keys.get(run.id));
    if (this.runs.has(run.token)) this.violation ??= `Task ${run.id} ran twice under one lease.`;
    if (rival !== undefined)
      this.violation ??= `Task ${run.id} started beside the handler of task ${rival.id}, which has the same thread or id.`;
    if (others.length >= this.slots) this.violation ??= `Task ${run.id} started although no slot was free.`;
    this.runs.set(run.token, run);
    this.#open.add(run);
  }
}
