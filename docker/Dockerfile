# syntax=docker/dockerfile:1
# One image: REST, the console and the scheduled jobs. Build it at the root of the repository:
#   docker build -f docker/Dockerfile -t spool .

ARG BASE_IMAGE=node:26.15.1-slim

FROM ${BASE_IMAGE} AS build
WORKDIR /spool
COPY . .
# Copied files keep the permissions of the checkout, which may let only their owner read them.
RUN npm ci --include=dev && npm run prepare && cp LICENSE dist/spool && chmod -R u=rwX,go=rX dist/spool

FROM ${BASE_IMAGE}
ENV NODE_ENV=production \
    HOST=0.0.0.0 \
    PORT=3000 \
    SPOOL_DATA_DIR=/var/lib/spool
WORKDIR /spool
COPY --from=build /spool/dist/spool ./
# OpenShift runs a container with an arbitrary user id in group 0.
RUN install -d -o 1000 -g 0 -m 0770 /var/lib/spool \
  && mkdir -p node_modules/.bin \
  && ln -s /spool/apps/cli/bin/spool.js node_modules/.bin/spool \
  && ln -s /spool/apps/cli/bin/spool.js /usr/local/bin/spool
# The user `node`. Under runAsNonRoot, Kubernetes accepts only a number.
USER 1000:1000
VOLUME /var/lib/spool
EXPOSE 3000
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s \
  CMD ["node", "--eval", "fetch(`http://127.0.0.1:${process.env.PORT}/health/ready`).then((response) => process.exit(response.ok ? 0 : 1), () => process.exit(1))"]
CMD ["spool", "server"]
