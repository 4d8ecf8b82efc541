# Each line is also run by test/tools/package.test.ts, in a plain folder. So paths in RUN are relative.
FROM node:26-slim AS build
WORKDIR /build/source
COPY . .
RUN npm run build
RUN npm pack
WORKDIR /build/app
RUN npm install --prefix . --omit=dev ../source/three-armies-*.tgz

FROM node:26-slim
USER node
WORKDIR /home/node
# Debian 13 makes a home folder private, which would keep the app from any other --user.
RUN chmod 755 .
RUN mkdir -m 700 games
COPY --from=build /build/app app
ENV DATA=/home/node/games
# Docker can make any client look like a neighbour on a private network, so starting a class needs the server password.
ENV THREE_ARMIES_IMAGE=1
VOLUME /home/node/games
EXPOSE 3000
HEALTHCHECK CMD ["node", "-e", "fetch('http://localhost:' + (process.env.PORT || 3000) + '/healthz').then(({ ok }) => process.exit(ok ? 0 : 1))"]
CMD ["node", "--max-semi-space-size=32", "--v8-pool-size=1", "app/node_modules/three-armies/dist/server/three-armies.js"]
