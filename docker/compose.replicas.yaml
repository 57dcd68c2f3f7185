# MySQL and three replicas behind HAProxy on http://localhost:3000:
#   docker compose -f docker/compose.replicas.yaml up --build
# This prints the first password and API key:
#   docker compose -f docker/compose.replicas.yaml exec spool-1 cat /var/lib/spool/first-credentials.json
# Restart the replicas one after the other, each when the proxy logs that the one before is UP:
#   docker compose -f docker/compose.replicas.yaml restart spool-1
name: spool-replicas

x-replica: &replica
  image: spool
  pull_policy: never
  init: true
  read_only: true
  cap_drop: [ALL]
  security_opt: ['no-new-privileges:true']
  depends_on:
    database:
      condition: service_healthy
  environment:
    DATABASE_URL: mysql://spool@database:3306/spool
    SPOOL_DATABASE_PASSWORD: ${SPOOL_DATABASE_PASSWORD:-spool}
    SPOOL_PUSH_ALLOW: ${SPOOL_PUSH_ALLOW:-}
    # Push queues and alert channels with secrets need it (docs/running/encryption.md).
    SPOOL_ENCRYPTION_KEY: ${SPOOL_ENCRYPTION_KEY:-}
    SPOOL_DRAIN_DELAY_MS: '4000'
    SPOOL_TRUSTED_PROXIES: 172.30.99.0/24
  volumes:
    - spool:/var/lib/spool
  stop_grace_period: 40s
  restart: unless-stopped

services:
  database:
    extends:
      file: compose.yaml
      service: database

  # Only one service builds the image: several builds of one tag at once fail.
  spool-1:
    <<: *replica
    build:
      context: ..
      dockerfile: docker/Dockerfile
  spool-2: *replica
  spool-3: *replica

  proxy:
    image: haproxy:2.6
    depends_on: [spool-1, spool-2, spool-3]
    ports:
      - '127.0.0.1:${SPOOL_PORT:-3000}:8080'
    volumes:
      - ./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro
    stop_signal: SIGUSR1
    stop_grace_period: 90s
    restart: unless-stopped

  relay:
    extends:
      file: compose.yaml
      service: relay
    environment:
      SPOOL_URL: http://proxy:8080

networks:
  default:
    ipam:
      config:
        - subnet: 172.30.99.0/24

volumes:
  database:
  spool:
