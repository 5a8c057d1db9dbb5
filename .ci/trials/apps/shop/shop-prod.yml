db:
  pool: 20
  hosts: [db-a, db-b]
winner:
  of-prod-and-own-prod: prod layer
