package io.baton.jepsen.replication;

/** The replication mode and size of a cluster. */
record Configuration(boolean synchronous, int nodes) {
  /** Parses a name such as sync-3 or async-2. JUnit converts arguments with it. */
  static Configuration parse(String name) {
    return new Configuration(name.startsWith("sync"), Integer.parseInt(name.replaceAll("\\D", "")));
  }
}
