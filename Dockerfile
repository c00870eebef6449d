# The page and the signaling server in one image. See src/docs/hosting.md.

FROM node:22-slim AS build
WORKDIR /synod
COPY . .
RUN npm run build

FROM node:22-slim
WORKDIR /synod
COPY package.json package-lock.json .npmrc ./
# The other dependencies only build the page. tests/imports/dockerfile.test.ts compares this list with the server's imports.
ARG SERVER_PACKAGES="@noble/curves @noble/hashes @oxc-node/core ioredis pino prom-client sirv uqr valibot ws"
# package-lock.json still decides every version. --omit=peer leaves out TypeScript, an optional peer of valibot.
RUN npm pkg delete dependencies devDependencies overrides \
  && for name in $SERVER_PACKAGES; do npm pkg set "dependencies.$name=*"; done \
  && npm ci --omit=peer --ignore-scripts \
  && npm cache clean --force
# The server shares ids, keys and collections with the protocols.
COPY protocols/shared protocols/shared
COPY signaling signaling
COPY --from=build /synod/build build

USER node
ENV NODE_ENV=production PORT=3000
EXPOSE 3000 3478/udp
# It asks over plain HTTP. With --cert, start the container with --no-healthcheck.
HEALTHCHECK CMD ["node", "-e", "fetch(`http://localhost:${process.env.PORT}/health`).then((r) => process.exit(r.ok ? 0 : 1))"]
# Without npm in between, SIGTERM reaches the server, which then says goodbye to all tabs.
ENTRYPOINT ["node", "--import", "@oxc-node/core/register", "signaling/main.ts"]
