package io.baton.jepsen.replication;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A kind of database: how clients use it, and how {@code baton run} starts it. */
interface Database {
  String PASSWORD = "trial-password";

  /** Returns the port for clients and for replication, which is the same on all machines. */
  int port();

  /** Returns the name of the server's process, as in {@code /proc/PID/comm}. */
  String processName();

  /** Opens a connection whose requests wait for at most {@code timeout}. */
  DatabaseClient connect(Machine machine, Duration timeout) throws IOException;

  /** Returns the name of the recipe that Baton ships for this database. */
  String recipe();

  /** Creates the files that a user would create before the first {@code baton run}. */
  void prepare(Machine machine, boolean first) throws IOException;

  /** Returns the command that {@code baton run} supervises. */
  List<String> command(Machine machine);

  /** Returns the environment that the recipe needs. */
  Map<String, String> environment();
}
