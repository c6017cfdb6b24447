issuers:
  corp: {url: "https://login.invalid", audience: revtree, groups-claim: teams, keys-file: issuer-keys.json}
rules:
  - who: "token:ann"
    write: &all ["/**"]
    reveal: ["/devices/d1"]
    approve: *all
  - who: ["token:rob"]                 # the role of this token is read
    write: *all
  - who: ["token:tom"]
    read: ["/profiles/**", "/racks/r2/ports/*"]
    write: ["/devices/d6/**"]
    branches: [main, "tom/*"]
  - who: ["group:corp/reviewers"]
    read: *all
    approve: ["/cables/**", "/limits", "/vlans/707"]
  - who: ["token:checker"]
    read: *all
    approve: ["/vlans/700"]
  - who: ["token:nina"]
    read: ["/vlans/**", "/devices/**"]
    propose: ["/vlans/**"]
    extend: true
    steer: [kinds]
  - &guest
    who: ["user:corp/uma"]
    read: ["/limits"]
  - <<: *guest
    who:
      - issuer: corp
        claims: {repository_id: "123"}
    write: ["/vlans/*"]
  - {who: ["token:host-{name}"], drive: {agents: ["/devices/{name}"]}}
protect:
  - {branch: main, paths: ["/cables/**"]}
  - {branch: "m*", paths: ["/limits"], approvals: 2}
  - {branch: main, paths: ["/vlans/700"], approvals: 0, required: ["token:checker"]}
  - {branch: main, paths: ["/vlans/707"]}
