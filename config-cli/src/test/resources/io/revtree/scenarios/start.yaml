name: shop
services:
- id: api
  replicas: 1
  enabled: true
  mode: ACTIVE
  vendor: Fjord Optics
  limits: {cpu: 1, memory: 2}
  labels: {rack: r1, site: Porto}
  zones: [east, west]
  values: {retries: 3}
  ports: [{number: 80, label: http}, {number: 443}, {number: 8080}]
- id: db
  replicas: 2
  ports: [{number: 5432}]
- id: web
  replicas: 2
notes: [{text: one}, {text: two}, {text: three}]
