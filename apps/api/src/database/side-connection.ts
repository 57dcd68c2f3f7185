import { type DatabaseServer, withPlainConnection } from './data-source.js';
import type { Query } from './server/process-list.js';

interface Question {
  readonly answer: (query: Query) => Promise<void>;
  readonly fail: (error: unknown) => void;
}

/**
 * Runs queries about the state of other connections ("questions"). All questions share one extra connection, which is
 * open only while needed. A connection per question would double the replica's connections when a table is locked,
 * because all of them then wait at once.
 */
export class SideConnection {
  private readonly questions: Question[] = [];
  private isOpen = false;

  constructor(
    private readonly server: DatabaseServer,
    private readonly timeoutMs: number,
  ) {}

  /** Queues a question. If the connection or any question fails, all waiting questions fail. */
  ask<Result>(work: (query: Query) => Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      this.questions.push({ answer: async (query) => resolve(await work(query)), fail: reject });
      if (!this.isOpen) void this.serve();
    });
  }

  private async serve(): Promise<void> {
    this.isOpen = true;
    while (this.questions.length > 0)
      await withPlainConnection(this.server, this.timeoutMs, (query) => this.answerAll(query)).catch(
        (error: unknown) => {
          for (const { fail } of this.questions.splice(0)) fail(error);
        },
      );
    this.isOpen = false;
  }

  private async answerAll(query: Query): Promise<void> {
    for (let [next] = this.questions; next !== undefined; [next] = this.questions) {
      await next.answer(query);
      this.questions.shift();
    }
  }
}
