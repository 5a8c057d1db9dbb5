version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: monthly
    groups:
      # Parley relies on internals of these libraries. Follow docs/contributing.md before you merge such an update.
      zookeeper:
        patterns: ["org.apache.zookeeper:*", "org.apache.curator:*", "io.netty:*"]
      jetty:
        patterns: ["io.javalin:*", "org.eclipse.jetty*"]
      mapdb:
        patterns: ["org.mapdb:*"]
      others:
        patterns: ["*"]
        exclude-patterns:
          ["org.apache.zookeeper:*", "org.apache.curator:*", "io.netty:*", "io.javalin:*", "org.eclipse.jetty*", "org.mapdb:*"]
        update-types: [minor, patch]

  - package-ecosystem: npm
    directories: [/.ci/lint, /http/client-node]
    schedule:
      interval: monthly
    groups:
      tools:
        patterns: ["*"]
        update-types: [minor, patch]
    ignore:
      # The library's types follow the oldest Node.js that it supports.
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
