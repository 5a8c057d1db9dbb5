winner:
  of-base-and-own-prod: own prod file
  of-prod-and-own-prod: own prod file
