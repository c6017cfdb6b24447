page: https://config.example
receivers:
  program:
    url-file: program.url
    secret: whsec_c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0
    events: [commit, proposal, rollback, halt, brake]
    paths: ["/cables/**"]
  chat:
    url-file: chat.url
    format: slack
    events: [brake]
