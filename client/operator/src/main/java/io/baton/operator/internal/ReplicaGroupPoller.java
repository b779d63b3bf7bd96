package io.baton.operator.internal;

import io.baton.operator.ExitCode;
import io.baton.operator.internal.replica.ReplicaGroup;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.Group;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads a group with replication until a condition holds. It polls, because the reports of the
 * members cause no events.
 */
record ReplicaGroupPoller(ClusterClient cluster, String name, Consumer<String> progress) {
  private static final Duration FAST_PHASE = Duration.ofSeconds(10);
  private static final Duration FAST_INTERVAL = Duration.ofMillis(50);
  private static final Duration SLOW_INTERVAL = Duration.ofMillis(500);

  /** A task outlasts an outage of the coordinators, so the wait does too. */
  private static final Set<ExitCode> TRANSIENT =
      Set.of(ExitCode.UNREACHABLE, ExitCode.NO_LEADER, ExitCode.OUTCOME_OPEN);

  ReplicaGroup read() {
    GetGroupRequest request = GetGroupRequest.newBuilder().setName(name).build();
    Group group = cluster.read(false, stub -> stub.getGroup(request)).getGroup();
    if (!group.hasReplication()) {
      throw new CommandFailure(
          ExitCode.PRECONDITION, "group " + name + " does not have replication enabled");
    }
    // The members are read last, so their readiness is not older than the end of a task.
    return new ReplicaGroup(group, new PagedLister(cluster, false).members(name));
  }

  /**
   * Returns the first observation for which nothing is pending.
   *
   * @param pending returns a phrase that follows "waiting for", or empty to end the wait
   * @param onTimeout creates the failure from the last phrase
   */
  ReplicaGroup await(
      Duration timeout,
      Function<ReplicaGroup, Optional<String>> pending,
      Function<String, CommandFailure> onTimeout) {
    Deadline deadline = Deadline.in(timeout);
    Deadline fastPhase = Deadline.in(FAST_PHASE);
    ReportSchedule reports = new ReportSchedule();
    while (true) {
      Optional<ReplicaGroup> group = tryRead();
      Optional<String> awaited =
          group.isPresent() ? pending.apply(group.get()) : Optional.of("a coordinator to respond");
      if (awaited.isEmpty()) {
        return group.orElseThrow();
      }
      if (deadline.hasPassed()) {
        throw onTimeout.apply(awaited.get());
      }
      if (reports.takeIfDue()) {
        progress.accept("  waiting for " + awaited.get());
      }
      deadline.sleep(fastPhase.hasPassed() ? SLOW_INTERVAL : FAST_INTERVAL);
    }
  }

  private Optional<ReplicaGroup> tryRead() {
    try {
      return Optional.of(read());
    } catch (CommandFailure failure) {
      if (!TRANSIENT.contains(failure.code())) {
        throw failure;
      }
      return Optional.empty();
    }
  }
}
