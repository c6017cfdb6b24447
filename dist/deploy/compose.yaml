# The server with Redis. The access file and the tree are created once:
#
#   sudo install -D -m 644 dist/deploy/access.yaml /etc/revtree/access/access.yaml
#   echo REVTREE_ACCESS_FOLDER=/etc/revtree/access >>dist/deploy/.env
#   docker compose -f dist/deploy/compose.yaml run --rm -v "$PWD:/schema:ro" revtree \
#       init --schema /schema/network.proto --root access.Network
#   REVTREE_HOST=config.example docker compose -f dist/deploy/compose.yaml up -d      # with its public name
#   docker compose -f dist/deploy/compose.yaml exec revtree revtree token ci --role write
#
# A token can do only what the access file grants: ci can read, until you add the paths that it may write.
name: revtree

services:
  revtree:
    image: ${REVTREE_IMAGE:-revtree}
    command: [serve, --listen, "0.0.0.0:7380", --behind-proxy, --host, "${REVTREE_HOST:-revtree}", --gc, --access, /run/access/access.yaml]
    environment:
      REVTREE_STORE: redis://redis/revtree
      REVTREE_RETENTION: ${REVTREE_RETENTION:-} # empty keeps all history; 365d drops older commits for good
      # REVTREE_KEY_FILE: /run/keys/inventory.key # to reveal secrets; a file of the user 10001 with the mode 600
    ports:
      - "127.0.0.1:7380:7380" # for the proxy with TLS
    volumes:
      - revtree:/var/lib/revtree
      # A folder, because a mounted file would not follow an editor that replaces it. Without the variable, a running server is left alone.
      - "${REVTREE_ACCESS_FOLDER:?copy dist/deploy/access.yaml into a folder, add a rule for each token that is not an admin, and set this variable to the folder in dist/deploy/.env}:/run/access:ro"
      # - /etc/revtree/keys:/run/keys:ro
    read_only: true
    tmpfs: "/tmp:exec" # Java unpacks native libraries there
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    depends_on: [redis]
    restart: unless-stopped
    stop_grace_period: 45s

  redis:
    image: ${REDIS_IMAGE:-redis:8}
    # No port is published, so only the service above reaches it. In protected mode, Redis would refuse that too.
    command: [redis-server, --appendonly, "yes", --appendfsync, always, --maxmemory-policy, noeviction, --protected-mode, "no"]
    volumes:
      - redis:/data
    restart: unless-stopped

volumes:
  revtree:
  redis:
