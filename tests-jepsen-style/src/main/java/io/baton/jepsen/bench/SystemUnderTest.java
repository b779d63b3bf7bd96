package io.baton.jepsen.bench;

import io.baton.jepsen.cluster.ProcessSuspension;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Three nodes of one of the systems that are compared, on this machine, and what clients ask of
 * them. Each question is put in the way in which the system's own users put it.
 */
public interface SystemUnderTest extends AutoCloseable {
  /** What the tables call it. */
  String name();

  /** Starts the nodes that don't run, from what their disks hold; does not wait for them. */
  void start();

  /** Kills all of them at once. */
  void kill();

  /** Kills one. */
  void kill(int node);

  /** Lets one stand still until that is released. */
  ProcessSuspension hold(int node);

  /** The one that leads. */
  int leader() throws InterruptedException;

  /** Whether one answers, as part of the cluster. */
  boolean serves(int node);

  /** The processes of those that run. */
  List<Long> pids();

  /** Tries a durable write over a new connection; whether it was acknowledged. */
  boolean takesWrites();

  /**
   * Connects that many clients, each with something of its own to read and to write.
   *
   * @param attempt how long they wait for an answer before they ask another node
   */
  LoadClients connect(int count, Duration attempt) throws InterruptedException;

  /** Connects that many watchers, which wait for changes of the same thing. */
  WatcherSet gather(int watchers) throws InterruptedException;

  /**
   * Makes a role for whose holder the cluster waits as briefly as it can.
   *
   * @return the first arguments of {@link CandidateMain}
   */
  List<String> role() throws InterruptedException;

  /** Has two candidates for one role; blocks until one of them has it. */
  ElectionPair contest() throws InterruptedException;

  /** Has so many members join, each with a session of its own; blocks until they have. */
  IdleMembers join(int members) throws InterruptedException;

  /** Sessions that only stay; none has joined yet. */
  SessionSet crowd(int size) throws InterruptedException;

  /** Whether it ends sessions and moves roles by itself. */
  default boolean grants() {
    return true;
  }

  /** Whether this program may hold so many sessions at once. */
  default boolean holds(int sessions) {
    return true;
  }

  /** Measures what has no counterpart elsewhere. */
  default void measureAlone(BiConsumer<BenchmarkMetric, Double> figures)
      throws InterruptedException {}

  /** Kills what runs, and deletes what it wrote. */
  @Override
  void close();
}
