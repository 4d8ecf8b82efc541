# Runs a server for the term, behind Caddy, which adds HTTPS. See docs/hosting/deployment.md.
# Usage: DOMAIN=paxos.example.org docker compose -f compose.https.yaml up -d
services:
  three-armies:
    build: .
    environment:
      PUBLIC_URL: https://${DOMAIN:?Set DOMAIN to the name of this machine, such as paxos.example.org}
      # No port is published, so every request comes through Caddy.
      TRUST_PROXY: '1'
      CLASS_PASSWORD: ${CLASS_PASSWORD:-}
    volumes: ['games:/home/node/games']
    restart: unless-stopped
  caddy:
    image: caddy:2
    environment:
      DOMAIN: ${DOMAIN}
    ports: ['80:80', '443:443']
    volumes: ['./Caddyfile:/etc/caddy/Caddyfile:ro', 'certificates:/data']
    depends_on: [three-armies]
    restart: unless-stopped
volumes:
  games:
  certificates:
