import { ApiKeys, Audit, CurrentSession, Operators, Sessions } from './access.js';
import { Alerts } from './alerts.js';
import { DeadTasks, Operations } from './dead-tasks.js';
import { applyDeclarations, type Declarations } from './declarations.js';
import { fromDigits, positiveDuration } from './durations.js';
import { Joins } from './joins.js';
import { silentLogger } from './logger.js';
import { Events, Health, Problems, Statistics, Workers } from './monitoring.js';
import { LimitKeys } from './limit-keys.js';
import { Overrides } from './overrides.js';
import { Queues } from './queues.js';
import { Schedules } from './schedules.js';
import { Search, Views } from './search.js';
import { Tasks } from './tasks.js';
import { Threads } from './threads.js';
import { defaultTimeoutMs, Transport, type CallOptions, type SpoolClientOptions } from './transport.js';

/**
 * The client of Spool's REST API, for Node, Bun, Deno and browsers.
 *
 * If Spool refuses a call, the call rejects with a `SpoolProblem`, whose `code` says why. If no response arrives,
 * it rejects with a `SpoolTimeoutError` or a `SpoolConnectionError`. The client retries calls that are safe to
 * repeat. Responses are typed, but not validated against their schemas.
 *
 * Paths that start with `docs/` name pages of the manual, which is in Spool's repository and in the package
 * `spool`.
 *
 * @see `docs/reference/client.md`
 */
export class SpoolClient {
  /** Creates, configures, pauses and deletes queues. */
  readonly queues: Queues;
  /** Pauses or limits one `limitKey` of a queue, such as one customer. */
  readonly overrides: Overrides;
  /** The counts of each limit key, such as each customer. */
  readonly limitKeys: LimitKeys;
  /** Enqueues, reads and changes tasks. */
  readonly tasks: Tasks;
  /** Reads and deletes joins. `tasks.enqueueJoin` creates one. */
  readonly joins: Joins;
  /** Reads and holds threads, which are the unfinished tasks with one `threadId`. */
  readonly threads: Threads;
  /** Lists, restarts and deletes the tasks in the dead letter queue. */
  readonly deadTasks: DeadTasks;
  /** Changes many tasks or threads in the background. */
  readonly operations: Operations;
  /** Enqueues recurring tasks, by a cron expression or an interval. */
  readonly schedules: Schedules;
  readonly search: Search;
  readonly views: Views;
  readonly session: CurrentSession;
  readonly sessions: Sessions;
  readonly apiKeys: ApiKeys;
  readonly operators: Operators;
  readonly audit: Audit;
  readonly problems: Problems;
  readonly alerts: Alerts;
  readonly workers: Workers;
  readonly statistics: Statistics;
  /** Reports changes in Spool as they happen: `events.follow({ signal })` yields an event for each change. */
  readonly events: Events;
  readonly health: Health;
  readonly #options: SpoolClientOptions;

  constructor(options: SpoolClientOptions) {
    this.#options = options;
    const transport = new Transport(options);
    this.queues = new Queues(transport);
    this.overrides = new Overrides(transport);
    this.limitKeys = new LimitKeys(transport);
    this.tasks = new Tasks(transport);
    this.joins = new Joins(transport);
    this.threads = new Threads(transport);
    this.deadTasks = new DeadTasks(transport);
    this.operations = new Operations(transport);
    this.schedules = new Schedules(transport);
    this.search = new Search(transport);
    this.views = new Views(transport);
    this.session = new CurrentSession(transport);
    this.sessions = new Sessions(transport);
    this.apiKeys = new ApiKeys(transport);
    this.operators = new Operators(transport);
    this.audit = new Audit(transport);
    this.problems = new Problems(transport);
    this.alerts = new Alerts(transport);
    this.workers = new Workers(transport);
    this.statistics = new Statistics(transport);
    this.events = new Events(transport);
    this.health = new Health(transport);
  }

  /**
   * Creates the queues and schedules that are missing. In existing queues and schedules, it changes only the settings
   * that you name, and keeps a pause. If an operator has changed a setting that you name, it sets that setting back, and
   * tells the `logger`. It deletes nothing. Several processes can call it at once. The API key needs the scopes `admin` and `read`.
   *
   * @throws {SpoolProblem} if Spool refuses a declaration. The declarations before it stay applied.
   * @throws {SpoolTimeoutError} if Spool is down for the whole `timeoutMs`, which covers all declarations together.
   * @see `docs/reference/queue-settings.md#declare-settings-in-code`
   */
  async declare(declarations: Declarations, options: CallOptions = {}): Promise<void> {
    const { timeoutMs = defaultTimeoutMs, logger = silentLogger } = this.#options;
    await applyDeclarations(this.child({ retry: false }), declarations, {
      ...options,
      timeoutMs: positiveDuration('timeoutMs', fromDigits(options.timeoutMs ?? timeoutMs)),
      logger,
    });
  }

  /**
   * Returns a client with other options, for example for one request or tenant. `headers` and `middleware` are
   * added to those of this client. Any other option replaces that of this client.
   */
  child(options: Partial<SpoolClientOptions>): SpoolClient {
    const parent = this.#options;
    const middleware = [...(parent.middleware ?? []), ...(options.middleware ?? [])];
    return new SpoolClient({
      ...parent,
      ...options,
      headers: { ...parent.headers, ...options.headers },
      middleware,
    });
  }
}
