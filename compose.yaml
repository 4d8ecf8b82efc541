# Runs a single server and stores its games in a volume. See "Docker Compose" in docs/hosting/deployment.md.
# Put COMPOSE_FILE=compose.yaml and your settings in .env, then run: docker compose up -d
services:
  three-armies:
    extends: { file: deploy/compose.settings.yaml, service: server }
    build: .
    ports: ['3000:3000']
    volumes: ['games:/home/node/games', 'certificates:/certificates:ro']
    restart: unless-stopped
    # Compose reads this file unless .env names another. If compose.https.yaml has run here, that would bring its server back
    # without its password and on an open port. So this looks for Caddy's files before it runs the Dockerfile's command.
    command:
      - sh
      - -c
      - |
        if [ -z '${COMPOSE_FILE:-}' ] && [ -d /certificates/caddy ]; then
          echo 'Not started: this server was set up with HTTPS, but no .env file names its Compose file.' >&2
          echo 'Create .env as "Docker Compose" in docs/hosting/deployment.md says, then run: docker compose up -d' >&2
          exit 1
        fi
        exec node --max-semi-space-size=32 --v8-pool-size=1 app/node_modules/three-armies/dist/server/three-armies.js
volumes:
  games:
  certificates:
