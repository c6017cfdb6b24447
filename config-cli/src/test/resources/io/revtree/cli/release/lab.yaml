dns: {domain: lab.example, servers: [{name: one, weight: 1}]}
profiles: [{name: guest, vlan: 20}, {name: office, vlan: 10}, {name: spare, vlan: 30}, {name: voice, vlan: 40}]
switches:
  - {name: a, profile: office, password: hunter2, site: Faro, mtu: 1500, serial_no: 7, ports: [{port_no: 1, profile: voice}]}
  - {name: b, profile: guest, password: swordfish}
owner: anna
