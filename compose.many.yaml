# Runs three servers behind nginx, sharing one PostgreSQL database. See docs/hosting/many-servers.md.
# Put COMPOSE_FILE=compose.many.yaml and your settings in .env, then run: docker compose up -d
x-server: &server
  extends: { file: deploy/compose.settings.yaml, service: server }
  build: .
  environment:
    DATABASE_URL: postgresql://postgres@postgres/postgres
    # Trust one proxy hop (nginx) to set X-Forwarded-For, unless .env says that there are more.
    TRUST_PROXY: ${TRUST_PROXY:-1}
  depends_on: { postgres: { condition: service_healthy } }
  restart: unless-stopped
services:
  postgres:
    # A volume opens only with the major version that created it, so the default stays. A new one can set 19 in .env.
    image: postgres:${POSTGRES_VERSION:-17}
    environment:
      # No password is set, because the database is only reachable on the Compose network.
      POSTGRES_HOST_AUTH_METHOD: trust
      # Since version 18, the image's default is a folder outside this volume.
      PGDATA: /var/lib/postgresql/data
    volumes: ['postgres:/var/lib/postgresql/data']
    healthcheck: { test: pg_isready --host=127.0.0.1 --username=postgres, interval: 2s }
    restart: unless-stopped
  one: *server
  two: *server
  three: *server
  nginx:
    image: nginx:stable
    ports: ['3000:80']
    configs: [{ source: nginx, target: /etc/nginx/conf.d/default.conf }]
    depends_on: [one, two, three]
    restart: unless-stopped
volumes:
  postgres:
configs:
  nginx:
    # The configuration from docs/hosting/many-servers.md, with each dollar sign doubled to escape it.
    content: |
      upstream three_armies {
          hash $$arg_home consistent;
          server one:3000 max_fails=1 fail_timeout=2s;
          server two:3000 max_fails=1 fail_timeout=2s;
          server three:3000 max_fails=1 fail_timeout=2s;
      }
      server {
          listen 80;
          client_max_body_size 2m;
          proxy_http_version 1.1;
          proxy_set_header Host $$http_host;
          proxy_set_header X-Forwarded-For $$proxy_add_x_forwarded_for;
          proxy_set_header Upgrade $$http_upgrade;
          proxy_set_header Connection "upgrade";
          proxy_next_upstream error timeout http_503 http_404;
          proxy_connect_timeout 1s;
          proxy_read_timeout 5s;
          location / {
              proxy_pass http://three_armies;
          }
          location ~* /metrics/*$$ {
              return 404;
          }
          location /share {
              proxy_pass http://three_armies;
              proxy_next_upstream error timeout http_503 http_404 non_idempotent;
          }
          location /socket.io/ {
              proxy_pass http://three_armies;
              proxy_read_timeout 1500ms;
          }
      }
