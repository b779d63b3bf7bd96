version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      # Baton relies on internals of these libraries. CONTRIBUTING.md lists the checks for an upgrade.
      consensus-and-transport:
        patterns: ["org.apache.ratis:*", "org.rocksdb:*", "io.grpc:*", "com.google.protobuf:*"]
      others:
        patterns: ["*"]
        update-types: [minor, patch]
    ignore:
      # Each starter stays on its own major version of Spring.
      - dependency-name: "org.springframework*"
        update-types: ["version-update:semver-major"]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
  - package-ecosystem: npm
    directories:
      - /client/local/node
      - /tests-jepsen-style/faults/src/test/resources/io/baton/jepsen/operations/browser
    schedule:
      interval: monthly
