defaults: {mtu: 1500, dns: [ns1, ns2], password: hunter2}
