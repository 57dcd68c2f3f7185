/**
 * What readers call the subject of each page, often in the words of another queue. The search matches these words as
 * well as the page's own.
 *
 * @type {Record<string, string>}
 */
export const keywords = {
  'README.md':
    'overview introduction features licence license alternatives kafka temporal rabbitmq commercial use ' +
    'open source cost price copy pub sub broadcast fan out subscribers postgres redis sidekiq',
  'docs/install.md':
    'getting started setup requirements node version npm download run locally windows mac port',
  'docs/first-program.md':
    'getting started quickstart quick start hello world example create queue enqueue first task',
  'docs/tutorial.md': 'getting started quickstart walkthrough learn',
  'docs/concepts.md':
    'thread threadId message group lease visibility timeout exactly once guarantee idempotent run twice ' +
    'fencing lock mutex per key terms definition same executed processed again repeated delivery redelivery duplicate ' +
    'race condition same account transfer',
  'docs/guides/coming-from-other-queues.md':
    'migrate switch compare versus vs equivalent difference bull amazon aws MessageGroupId visibility timeout',
  'examples/README.md': 'sample demo project application go golang',
  'libs/client/README.md':
    'typescript javascript node sdk library npm addBulk batch enqueue commonjs esm wait result return ' +
    'value await producer',
  'docs/guides/workers.md':
    'node consumer process concurrency parallel graceful shutdown sigterm drain progress logging events ' +
    'stalled event loop prefetch typed payload validation zod middleware deploy redeploy progress bar ' +
    'multiple queues heartbeat long running',
  'libs/nestjs/README.md': 'nest inject processor decorator forRoot',
  'docs/guides/java.md': 'sdk library maven gradle dependency kotlin jvm jackson virtual threads',
  'docs/guides/spring-boot.md':
    'annotation listener transactional bean autoconfiguration actuator micrometer yaml application yml ' +
    'properties starter',
  'docs/guides/python.md':
    'sdk library pip celery rq asyncio async await flask pydantic gil multiprocessing ' +
    'cpu bound pytest sqlalchemy',
  'docs/guides/fastapi.md': 'starlette uvicorn asgi lifespan',
  'docs/guides/go.md': 'golang goroutine slog river asynq sdk library',
  'docs/guides/sync-records.md':
    'synchronize replicate mirror crm integration stale overwrite latest version wins',
  'docs/guides/outbox.md': 'transactional atomic commit rollback dual write same transaction relay prisma',
  'docs/guides/testing.md':
    'mock fake stub in memory jest vitest integration test junit pytest without server',
  'docs/guides/order-and-holds.md':
    'fifo ordering sequence out of order pause resume block stuck waiting not running picked up head of ' +
    'line skip unblock bad message behind',
  'docs/guides/delayed-tasks.md':
    'delay countdown eta perform_in perform_at DelaySeconds schedule once future specific time date ' +
    'reschedule tomorrow minutes hours days reminder',
  'docs/guides/schedules.md':
    'cron crontab celery beat repeat repeatable periodic interval timezone dst missed every day hour ' +
    'minute night morning monday weekday month',
  'docs/guides/retries-and-dead-tasks.md':
    'retry policy max retries attempts exponential jitter failed failure error exception permanent ' +
    'unrecoverable non retryable dlq deadletter poison redrive replay tried again how many times run ' +
    'out exhausted give up throws',
  'docs/guides/stopping-tasks.md':
    'abort kill revoke remove delete one task timeout time limit execution hung',
  'docs/guides/deduplication.md':
    'unique idempotent idempotency jobId singleton same twice MessageDeduplicationId',
  'docs/guides/priorities-and-limits.md':
    'priority rate limit limiter throttle per second tenant noisy neighbour neighbor fair global ' +
    'concurrency backpressure queue_full maximum length third party api requests per minute quota 429 ' +
    'jump ahead urgent starve hog',
  'docs/guides/expiry.md': 'ttl time to live expire expiration deadline discard old stale',
  'docs/guides/follow-ups.md': 'chain pipeline workflow saga next step child after another depend',
  'docs/guides/joins.md': 'batch callback chord flow parent children fan in wait all finish',
  'docs/guides/breaker.md': 'circuit downstream outage half open automatically pause',
  'docs/guides/hot-threads.md': 'lookahead slow single key throughput bottleneck',
  'docs/guides/push.md':
    'webhook callback http target serverless lambda cloud run hmac signature ssrf without worker',
  'docs/guides/alerts.md': 'notification slack email smtp pagerduty teams on call',
  'docs/guides/bulk-changes.md':
    'purge clear empty flush obliterate delete all mass many filter retry all move',
  'docs/guides/erasing.md': 'gdpr privacy right to be forgotten pii personal data',
  'docs/guides/exact-numbers.md': 'bigint long int64 BigDecimal float precision rounded money',
  'docs/running/production-checklist.md': 'best practices ready disk storage size',
  'docs/running/deploy.md':
    'docker compose image systemd nginx reverse proxy load balancer high availability ha cluster health ' +
    'check readiness liveness log format https certificate tls expose remote',
  'docs/running/kubernetes.md': 'k8s helm values pod hpa keda autoscale openshift',
  'docs/running/upgrade.md': 'update version zero downtime rolling schema migration downgrade rollback',
  'docs/running/back-up-and-restore.md': 'backup disaster recovery dump snapshot',
  'docs/running/databases-and-scale.md':
    'mysql mariadb postgres redis aurora rds version scaling horizontal capacity hardware failover ha ' +
    'shard goes down outage max_connections managed cloud',
  'docs/running/connecting.md':
    'connection string DATABASE_URL mysql ssl certificate rotation vault credentials',
  'docs/running/access.md':
    'authentication authorization auth token bearer login sso oidc saml ldap okta azure rbac role ' +
    'permission read only user multi tenant team audit trail 401 403 unauthorized forbidden separate ' +
    'isolate teams staging environments share',
  'docs/running/security.md':
    'hardening vulnerability cve sbom compliance mask hide sensitive pii cors telemetry phone home',
  'docs/running/encryption.md': 'encrypt at rest payload kms',
  'docs/running/runbooks.md':
    'troubleshoot debug problem incident stuck backlog growing slow stalled ECONNREFUSED ER_ACCESS_DENIED_ERROR deadlock too many ' +
    'connections reset admin password',
  'docs/reference/guarantees.md': 'semantics consistency durability states lifecycle retention',
  'docs/reference/rest.md':
    'openapi swagger http status pagination error codes 400 401 403 404 409 unauthorized forbidden',
  'docs/reference/http-examples.md':
    'curl rest post request ack nack receive long polling status get task by id',
  'docs/reference/task-fields.md': 'job options properties metadata tags',
  'docs/reference/queue-settings.md': 'configure options retention keep completed removeOnComplete cleanup',
  'docs/reference/client.md': 'api reference endpoints routes client methods functions list count',
  'docs/reference/worker-protocol.md':
    'go golang rust ruby php csharp dotnet net custom long polling heartbeat extend',
  'docs/reference/settings.md': 'env configuration config port listen host log level pool',
  'docs/reference/task-sql.md': 'dba queries statements round trips row locks',
  'docs/reference/versions.md': 'requirements compatibility matrix lts bun deno',
  'docs/reference/limits.md': 'payload message size too large 413 quota length biggest file attachment',
  'docs/reference/command-line.md':
    'cli terminal shell script csv import infrastructure as code terraform gitops',
  'docs/reference/library-apis.md': 'api reference javadoc typedoc pdoc tsdoc docstrings classes methods',
  'docs/reference/console.md': 'dashboard admin ui browser flower bull board view inspect search',
  'docs/reference/metrics-and-traces.md':
    'monitor observability grafana datadog otel tracing queue depth length lag',
  'docs/performance.md': 'how fast speed per second benchmark cores cpu sizing',
  'docs/reliability.md': 'jepsen chaos prover crash data loss',
  'CHANGELOG.md': 'release notes new breaking changes',
};
