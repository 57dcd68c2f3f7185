# MySQL and one Spool on http://localhost:3000:
#   docker compose -f docker/compose.yaml up --build
# This prints the first password and API key:
#   docker compose -f docker/compose.yaml exec spool cat /var/lib/spool/first-credentials.json
# Only other containers reach the database.
# Unless this is a trial, set SPOOL_DATABASE_PASSWORD before the first start, because MySQL creates Spool's
# account with that password. In a file .env, put the password in single quotes if it contains $ or #.
name: spool

services:
  database:
    image: mysql:8.4
    # The image writes the password into a statement without escaping it.
    entrypoint:
      - bash
      - -c
      - |
        MYSQL_PASSWORD=$$(printf %s "$$MYSQL_PASSWORD" | sed -e 's/\\/\\\\/g' -e "s/'/''/g")
        exec docker-entrypoint.sh "$$@"
      - entrypoint
    command:
      - --innodb-flush-log-at-trx-commit=1
      - --innodb-log-writer-threads=OFF
      - --innodb-buffer-pool-size=1G
      - --max-connections=300
      - --max-allowed-packet=64M
      - --character-set-server=utf8mb4
    environment:
      MYSQL_DATABASE: spool
      MYSQL_USER: spool
      MYSQL_PASSWORD: ${SPOOL_DATABASE_PASSWORD:-spool}
      MYSQL_RANDOM_ROOT_PASSWORD: 'yes'
    volumes:
      - database:/var/lib/mysql
    healthcheck:
      # By TCP: while the image prepares its data, it runs a server that listens on its socket alone.
      test:
        ['CMD-SHELL', 'mysqladmin ping --host=127.0.0.1 --user=spool --password="$$MYSQL_PASSWORD" --silent']
      interval: 2s
      timeout: 5s
      retries: 60
    stop_grace_period: 60s
    restart: unless-stopped

  spool:
    build:
      context: ..
      dockerfile: docker/Dockerfile
    image: spool
    init: true
    read_only: true
    cap_drop: [ALL]
    security_opt: ['no-new-privileges:true']
    depends_on:
      database:
        condition: service_healthy
    environment:
      # To verify a database beyond this machine: SPOOL_DATABASE_TLS and its files (docs/running/connecting.md).
      DATABASE_URL: mysql://spool@database:3306/spool
      SPOOL_DATABASE_PASSWORD: ${SPOOL_DATABASE_PASSWORD:-spool}
      SPOOL_PUSH_ALLOW: ${SPOOL_PUSH_ALLOW:-}
      # Push queues and alert channels with secrets need it (docs/running/encryption.md).
      SPOOL_ENCRYPTION_KEY: ${SPOOL_ENCRYPTION_KEY:-}
    ports:
      - '127.0.0.1:${SPOOL_PORT:-3000}:3000'
    volumes:
      - spool:/var/lib/spool
    stop_grace_period: 40s
    restart: unless-stopped

  # docker compose -f docker/compose.yaml --profile relay up: moves the tasks of an application's outbox to Spool.
  # First set SPOOL_OUTBOX_DATABASE_URL to your application's database, and SPOOL_RELAY_API_KEY to a key with
  # the scope `enqueue`. You can also set SPOOL_OUTBOX_DATABASE_PASSWORD, SPOOL_OUTBOX_DATABASE_TLS and
  # SPOOL_OUTBOX_TABLE.
  # Inside the container, your own machine has the name host.docker.internal. On Linux, the relay cannot reach
  # a database on your machine if the database listens only on 127.0.0.1.
  relay:
    profiles: [relay]
    image: spool
    pull_policy: never
    command: [spool, relay, --host, 0.0.0.0, --port, '9464', --table, '${SPOOL_OUTBOX_TABLE:-spool_outbox}']
    init: true
    read_only: true
    cap_drop: [ALL]
    security_opt: ['no-new-privileges:true']
    environment:
      # The image's health check calls this port.
      PORT: '9464'
      SPOOL_URL: http://spool:3000
      # Compose would demand a required variable also while the profile is off, so the relay reports a missing one.
      SPOOL_API_KEY: ${SPOOL_RELAY_API_KEY:-}
      SPOOL_OUTBOX_DATABASE_URL: ${SPOOL_OUTBOX_DATABASE_URL:-}
      SPOOL_OUTBOX_DATABASE_PASSWORD: ${SPOOL_OUTBOX_DATABASE_PASSWORD:-}
      SPOOL_OUTBOX_DATABASE_TLS: ${SPOOL_OUTBOX_DATABASE_TLS:-}
    extra_hosts: ['host.docker.internal:host-gateway']
    restart: unless-stopped

  # docker compose -f docker/compose.yaml --profile monitoring up: Prometheus on http://localhost:9090 and Grafana on
  # http://localhost:3001. First put a key with the scope `read` into the file docker/metrics-key, readable by all.
  prometheus:
    profiles: [monitoring]
    image: prom/prometheus:v3.13.5
    command: --config.file=/etc/prometheus/prometheus.yaml --storage.tsdb.retention.time=30d
    secrets:
      - spool-metrics-key
    ports:
      - '127.0.0.1:${PROMETHEUS_PORT:-9090}:9090'
    volumes:
      - ./prometheus/prometheus.yaml:/etc/prometheus/prometheus.yaml:ro
      - ./prometheus/rules.yaml:/etc/prometheus/rules.yaml:ro
      - prometheus:/prometheus
    restart: unless-stopped

  grafana:
    profiles: [monitoring]
    image: grafana/grafana:13.4.1
    ports:
      - '127.0.0.1:${GRAFANA_PORT:-3001}:3000'
    volumes:
      - ./grafana/provisioning:/etc/grafana/provisioning:ro
      - ./grafana/dashboards:/var/lib/grafana/dashboards:ro
      - grafana:/var/lib/grafana
    restart: unless-stopped

secrets:
  spool-metrics-key:
    file: ${SPOOL_METRICS_KEY_FILE:-./metrics-key}

volumes:
  database:
  spool:
  prometheus:
  grafana:
