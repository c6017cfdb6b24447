defaults: {mtu: 1500, dns: [ns1], labels: {owner: noc}}
groups:
  - {name: core, mtu: 9000, labels: {tier: core}, password: hunter2}
hosts:
  - {name: a}
  - {name: b, mtu: 1400}
  - {name: z, groups: [core], labels: {rack: r1}}
