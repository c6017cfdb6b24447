devices:
  - id: olt-01
    site: Faro
    password: hunter2
    users:
      - {name: root, password: hunter3}
    tokens: {api: hunter4}
    login: {account: hunter5, port: 22}
    plugin: {"@type": type.googleapis.com/vault.Snmp, community: hunter6}
  - id: olt-02
