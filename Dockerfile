# The page and the signaling server in one image. See src/docs/hosting.md.

FROM node:26-slim AS build
WORKDIR /synod
COPY . .
RUN npm pack && npm install --global --prefix /installed ./synod-*.tgz

FROM node:26-slim
COPY --from=build /installed /usr/local
WORKDIR /synod

USER node
ENV NODE_ENV=production PORT=3000
EXPOSE 3000 3478/udp
# It asks over plain HTTP. With --cert, start the container with --no-healthcheck.
HEALTHCHECK CMD ["node", "-e", "fetch(`http://localhost:${process.env.PORT}/health`).then((r) => process.exit(r.ok ? 0 : 1))"]
# Without npm in between, SIGTERM reaches the server, which then says goodbye to all tabs.
ENTRYPOINT ["synod", "start"]
