# Runs a server for the term, behind Caddy, which adds HTTPS. See "Docker Compose" in docs/hosting/deployment.md.
# Put COMPOSE_FILE=compose.https.yaml, DOMAIN and your settings in .env, then run: docker compose up -d
services:
  three-armies:
    extends: { file: deploy/compose.settings.yaml, service: server }
    build: .
    environment:
      PUBLIC_URL: https://${DOMAIN:?Set DOMAIN in .env to the name of this machine, such as paxos.example.org}
      # No port is published, so every request comes through Caddy.
      TRUST_PROXY: '1'
    volumes: ['games:/home/node/games']
    restart: unless-stopped
  caddy:
    image: caddy:2
    environment:
      DOMAIN: ${DOMAIN}
    ports: ['80:80', '443:443']
    volumes: ['./deploy/Caddyfile:/etc/caddy/Caddyfile:ro', 'certificates:/data']
    depends_on: [three-armies]
    restart: unless-stopped
volumes:
  games:
  certificates:
