# The rights of a server's callers: docs/operations/access.md. Anything that no rule grants is refused, except to tokens with the role admin.
# The server reads this file again when it changes. Check a new version first: revtree access check FILE
rules:
  - who: ["token:ci"]
    read: ["/**"]
    # write: ["/devices/**"]    # the paths of your schema that this token may change
  - who: ["token:prometheus"]   # for /metrics
    read: ["/**"]
