# Rights for the example network: revtree serve --access examples/access.yaml
rules:
  - who: ["token:bologna"]                      # the team of one site
    read: ["/adapters/**"]
    write: ["/devices/olt-01/**", "/devices/onu-01-00/**"]
    branches: ["main", "bologna/*"]
  - who: ["token:anna", "token:ben"]            # network operations
    write: ["/**"]
    reveal: ["/devices/*"]
    approve: ["/**"]
  - who: ["token:monitor"]
    read: ["/devices/*/ports/**"]
protect:
  - {branch: main, paths: ["/adapters/**"], approvals: 1}
