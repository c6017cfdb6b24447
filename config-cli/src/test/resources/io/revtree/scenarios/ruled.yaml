profiles:
- {id: basic, rate: 10}
- {id: gold, rate: 100}
- {id: spare}
ports:
- {id: a, vlan: 7, profile: gold, address: 10.0.0.1}
- {id: b, vlan: 8, profile: basic, fallbacks: [basic, gold]}
