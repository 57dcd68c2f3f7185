# syntax=docker/dockerfile:1
# One image: REST, the console and the scheduled jobs. Build it at the root of the repository:
#   docker build -f docker/Dockerfile -t spool .

FROM node:24-slim AS manifests
WORKDIR /spool
COPY package.json package-lock.json .npmrc ./
COPY apps/api/package.json apps/api/
COPY apps/admin/package.json apps/admin/
COPY apps/cli/package.json apps/cli/
COPY apps/cli/bin apps/cli/bin
COPY examples/package.json examples/
COPY libs/client/package.json libs/client/
COPY libs/contracts/package.json libs/contracts/
COPY libs/nestjs/package.json libs/nestjs/
COPY libs/oracle/package.json libs/oracle/
COPY libs/test-bed/package.json libs/test-bed/
COPY libs/thread-engine/package.json libs/thread-engine/
COPY prove/package.json prove/
COPY tools/demo/package.json tools/demo/

FROM manifests AS build
RUN npm ci
COPY . .
RUN npx nx run-many -t build

FROM manifests AS packages
# Half of what the packages bring is for compilers, debuggers and browsers.
RUN npm ci --omit=dev --workspace @spool/api --workspace @spool/cli \
  && find node_modules -type f \( -name '*.map' -o -name '*.d.ts' -o -name '*.d.mts' -o -name '*.d.cts' \) -delete \
  && rm -r node_modules/typeorm/browser

FROM node:24-slim
ENV NODE_ENV=production \
    HOST=0.0.0.0 \
    PORT=3000 \
    SPOOL_DATA_DIR=/var/lib/spool
WORKDIR /spool
RUN install -d -o node -g node -m 0700 /var/lib/spool
COPY --from=packages /spool ./
COPY --from=build /spool/libs/client/dist libs/client/dist
COPY --from=build /spool/libs/contracts/dist libs/contracts/dist
COPY --from=build /spool/libs/thread-engine/dist libs/thread-engine/dist
COPY --from=build /spool/apps/admin/dist apps/admin/dist
COPY --from=build /spool/apps/api/dist apps/api/dist
COPY --from=build /spool/apps/cli/dist apps/cli/dist
USER node
VOLUME /var/lib/spool
EXPOSE 3000
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s \
  CMD ["node", "--eval", "fetch(`http://127.0.0.1:${process.env.PORT}/health/ready`).then((response) => process.exit(response.ok ? 0 : 1), () => process.exit(1))"]
CMD ["node", "--enable-source-maps", "apps/api/dist/main.js"]
