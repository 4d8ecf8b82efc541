# The settings that the other Compose files pass from .env to the server. The server treats an empty one as unset.
# PORT, HOST and DATA are left out, because the published port and the volume depend on them.
services:
  server:
    environment:
      - PUBLIC_URL
      - DATABASE_URL
      - BASE
      - ORIGINS
      - TRUST_PROXY
      - METRICS
      - LOG_LEVEL
      - CLASS_PASSWORD
      - LIMITS
      - OIDC_ISSUER
      - OIDC_CLIENT_ID
      - OIDC_CLIENT_SECRET
      - OIDC_REDIRECT_URI
      - OIDC_SCOPES
      - OIDC_MATCH_CLAIM
      - OIDC_MATCH_FIELD
      - OIDC_TENANT
      - OIDC_INSTRUCTORS
      - HTTPS_PROXY
      - NO_PROXY
      - NODE_USE_ENV_PROXY
      - NODE_EXTRA_CA_CERTS
