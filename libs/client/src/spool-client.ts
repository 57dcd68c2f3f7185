import { ApiKeys, Audit, CurrentSession, Operators, Sessions } from './access.js';
import { Alerts } from './alerts.js';
import { DeadTasks, Operations } from './dead-tasks.js';
import { Joins } from './joins.js';
import { Events, Health, Problems, Statistics, Workers } from './monitoring.js';
import { Queues } from './queues.js';
import { Schedules } from './schedules.js';
import { Search, Views } from './search.js';
import { Tasks } from './tasks.js';
import { Threads } from './threads.js';
import { Transport, type SpoolClientOptions } from './transport.js';

/**
 * The typed client of the REST API: one method per call, grouped by resource.
 *
 * Requests and responses are typed by the contract's schemas; responses are not validated at run time. A refused call
 * rejects with `SpoolProblem`, one without a response with `SpoolTimeoutError` or `SpoolConnectionError`. Idempotent
 * calls are retried (`retry` in the options). Works in Node 20 and later and in browsers.
 */
export class SpoolClient {
  readonly queues: Queues;
  readonly tasks: Tasks;
  readonly joins: Joins;
  readonly threads: Threads;
  readonly deadTasks: DeadTasks;
  readonly operations: Operations;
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
  readonly events: Events;
  readonly health: Health;
  readonly #options: SpoolClientOptions;

  constructor(options: SpoolClientOptions) {
    this.#options = options;
    const transport = new Transport(options);
    this.queues = new Queues(transport);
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

  /** A client for one request or tenant. Its headers and middleware are added to these; other options replace them. */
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
