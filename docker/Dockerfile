# syntax=docker/dockerfile:1
# One image: REST, the console and the scheduled jobs. Build it at the root of the repository:
#   docker build -f docker/Dockerfile -t spool .

FROM node:24-slim AS build
WORKDIR /spool
COPY . .
RUN npm ci && npm run prepare

FROM node:24-slim
ENV NODE_ENV=production \
    HOST=0.0.0.0 \
    PORT=3000 \
    SPOOL_DATA_DIR=/var/lib/spool
WORKDIR /spool
COPY --from=build /spool/dist/spool ./
# The only package that is not bundled: it has a native library.
COPY --from=build /spool/node_modules/@node-rs node_modules/@node-rs
RUN install -d -o node -g node -m 0700 /var/lib/spool \
  && mkdir node_modules/.bin \
  && ln -s /spool/apps/cli/bin/spool.js node_modules/.bin/spool \
  && ln -s /spool/apps/cli/bin/spool.js /usr/local/bin/spool
USER node
VOLUME /var/lib/spool
EXPOSE 3000
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s \
  CMD ["node", "--eval", "fetch(`http://127.0.0.1:${process.env.PORT}/health/ready`).then((response) => process.exit(response.ok ? 0 : 1), () => process.exit(1))"]
CMD ["spool", "server"]
