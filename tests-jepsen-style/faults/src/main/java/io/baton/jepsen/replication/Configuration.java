package io.baton.jepsen.replication;

import java.util.List;

/** The replication mode and size of a cluster. */
record Configuration(boolean synchronous, int nodes) {
  static final List<Configuration> ALL =
      List.of(
          new Configuration(false, 2),
          new Configuration(false, 3),
          new Configuration(true, 2),
          new Configuration(true, 3));

  /** Returns the name in options and files. */
  String id() {
    return (synchronous ? "sync-" : "async-") + nodes;
  }

  String title() {
    return (synchronous ? "Synchronous, " : "Asynchronous, ") + nodes + " nodes";
  }
}
