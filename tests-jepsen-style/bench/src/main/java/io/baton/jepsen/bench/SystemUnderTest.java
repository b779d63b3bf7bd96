package io.baton.jepsen.bench;

import io.baton.jepsen.machine.ProcessSuspension;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * A three-node cluster of one of the benchmarked systems on this machine, and the client operations
 * that are measured. Each operation is implemented the way that the system's own users would do it.
 */
public interface SystemUnderTest extends AutoCloseable {
  /** Returns the system's name in the result tables. */
  String name();

  /** Returns the version of the servers. */
  String version();

  /** Prints the version, which belongs to every result. */
  default void printVersion() {
    System.out.println(name() + " is version " + version());
  }

  /** Starts the nodes that are not running, with their existing data. Does not wait for them. */
  void start();

  /** Kills all nodes at once. */
  void kill();

  /** Kills the given node. */
  void kill(int node);

  /** Freezes the given node until the returned suspension is released. */
  ProcessSuspension freeze(int node);

  /** Returns the number of the leader node. */
  int leader() throws InterruptedException;

  /** Returns whether the node serves requests as part of the cluster. */
  boolean isServing(int node);

  /** Returns the process ids of the running nodes. */
  List<Long> pids();

  /** Attempts a durable write on a new connection, and returns whether it was acknowledged. */
  boolean acceptsWrites();

  /**
   * Connects the given number of clients, each with its own value to read and write.
   *
   * @param attemptTimeout the time that a client waits for a response before it tries another node
   */
  LoadClients connect(int count, Duration attemptTimeout) throws InterruptedException;

  /** Connects the given number of watchers, which all watch the same value. */
  WatcherSet connectWatchers(int watchers) throws InterruptedException;

  /** Creates elections whose candidates have the given session timeout. */
  Candidacy createElections(int count, int ttlMillis) throws InterruptedException;

  /** Returns the shortest session timeout that the system allows with its default settings. */
  int shortestTtlMillis();

  /** Starts two candidates in one election, and blocks until one of them is elected. */
  ElectionPair startElectionPair() throws InterruptedException;

  /**
   * Joins the given number of members, each with its own session, and blocks until all have joined.
   */
  IdleMembers join(int members) throws InterruptedException;

  /** Creates a set of idle sessions, none of which is open yet. */
  SessionSet createSessions(int size) throws InterruptedException;

  /** Returns whether the system expires sessions and fails over by itself. */
  default boolean hasFailover() {
    return true;
  }

  /** Returns whether this program can keep the given number of sessions open at once. */
  default boolean canHoldSessions(int sessions) {
    return true;
  }

  /** Measures the metrics that have no counterpart in the other systems. */
  default void measureSpecificMetrics(BiConsumer<BenchmarkMetric, Double> results)
      throws InterruptedException {}

  /** Kills all nodes and deletes their data. */
  @Override
  void close();
}
