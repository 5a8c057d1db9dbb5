# An application's chart that depends on Parley's. The trials copy docker/chart into charts/.
apiVersion: v2
name: shop
version: 1.0.0
dependencies:
  - {name: parley, version: ">=1.1.0", condition: parley.enabled}
