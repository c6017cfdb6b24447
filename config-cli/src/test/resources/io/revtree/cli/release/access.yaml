rules:
  - who: ["token:anna"]
    read: ["/**"]
    write: ["/switches/a/**"]
