# Runs a single server and stores its games in a volume. See docs/hosting/deployment.md.
# Usage: docker compose up -d
services:
  three-armies:
    build: .
    ports: ['3000:3000']
    volumes: ['games:/home/node/games']
    restart: unless-stopped
volumes:
  games:
