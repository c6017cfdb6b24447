page: https://config.example
receivers:
  program:
    url-file: program.url
    secret: whsec_c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0
    events: [commit, proposal, ready, comment, rollback, halt, brake]
    paths: ["/cables/**"]
    paths-for: [commit, comment]
  chat:
    url-file: chat.url
    format: slack
    events: [brake]
