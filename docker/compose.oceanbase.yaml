# seekdb, the single-node edition of OceanBase, and one Spool on http://localhost:3000:
#   docker compose -f docker/compose.oceanbase.yaml up --build
# This prints the first password and API key:
#   docker compose -f docker/compose.oceanbase.yaml exec spool cat /var/lib/spool/first-credentials.json
# Its makers offer the image for trials only. Use letters and digits in SPOOL_DATABASE_PASSWORD.
name: spool-oceanbase

services:
  database:
    image: oceanbase/seekdb:1.4.0-100000172026082615
    environment:
      ROOT_PASSWORD: ${SPOOL_DATABASE_PASSWORD:-spool}
      SEEKDB_DATABASE: spool
      MEMORY_LIMIT: 4G
      TELEMETRY_ENABLED: 'false'
    volumes:
      - database:/var/lib/seekdb
    healthcheck:
      test: ['CMD-SHELL', 'MYSQL_PWD="$$ROOT_PASSWORD" mysql -h127.0.0.1 -P2881 -uroot spool -e "SELECT 1"']
      interval: 2s
      timeout: 5s
      retries: 90
    restart: unless-stopped

  spool:
    extends:
      file: compose.yaml
      service: spool
    environment:
      DATABASE_URL: mysql://root@database:2881/spool

  relay:
    extends:
      file: compose.yaml
      service: relay

volumes:
  database:
  spool:
