package io.baton.agent.internal.replication;

import io.baton.agent.internal.protocol.replica.ReplicaActivity;
import io.baton.agent.internal.protocol.replica.ReplicaDetails;
import io.baton.agent.internal.protocol.replica.ReplicaReport;
import io.baton.agent.replication.ReplicaCondition;
import io.baton.agent.replication.ReplicaOperations;
import io.baton.agent.replication.ReplicaStatus;
import io.baton.agent.replication.ReplicaStatus.ServiceRole;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The latest knowledge about the service, and the report made from it. Not thread-safe. */
final class ReplicaObservation {
  private static final int MAX_FAILED_PROBES = 3;
  private static final ReplicaStatus UNKNOWN = ReplicaStatus.unavailable("probing the service");

  private final ReplayProgress replay = new ReplayProgress();
  private final StallWatch stall = new StallWatch();
  private ReplicaCondition condition = ReplicaCondition.of(UNKNOWN);
  private String replayProblem = "";
  private long sourceEpoch;
  private long positionRequest;
  private long finalEpoch;
  private long finalOffset;
  private Map<String, Long> standbyOffsets = Map.of();
  private int failedProbes;
  private String failure = "";
  private ReplicaReport report = new ReplicaReport(1, "", 0, 0, false, 0, 0, 0, Map.of(), null);

  /**
   * Records the result of a probe.
   *
   * @param members the known members; other consumers of the primary's log are not reported
   */
  void record(ReplicaCondition observed, long source, Set<String> members, long now) {
    ReplicaStatus next = observed.status();
    condition = observed;
    replayProblem = replay.onProbe(observed, now);
    stall.onProbe(observed, now);
    sourceEpoch = source;
    standbyOffsets = new TreeMap<>(next.standbyOffsets());
    standbyOffsets.keySet().retainAll(members);
    if (next.role() == ServiceRole.PRIMARY && !next.ready()) {
      recordFailure(notReadyReason());
    } else {
      failedProbes = 0;
    }
  }

  void recordFailure(String reason) {
    failedProbes = Math.min(failedProbes + 1, MAX_FAILED_PROBES);
    failure = reason;
  }

  /** Discards the position, because the service may have changed since it was observed. */
  void invalidate() {
    condition = ReplicaCondition.of(UNKNOWN);
    replayProblem = "";
    stall.reset();
    sourceEpoch = 0;
    standbyOffsets = Map.of();
  }

  /** Marks the recorded position as the response to a request for fresh positions. */
  void respondTo(long request) {
    positionRequest = request;
  }

  /** Marks the recorded offset as the end of an epoch. */
  void markFinal(long epoch) {
    finalEpoch = epoch;
    finalOffset = status().offset();
  }

  ReplicaStatus status() {
    return condition.status();
  }

  /** Returns why the service counts as unhealthy, or null if it does not. */
  @Nullable String persistentFailure() {
    return failedProbes == MAX_FAILED_PROBES ? failure : null;
  }

  StallWatch stall() {
    return stall;
  }

  String notReadyReason() {
    return status().detail().isEmpty() ? "the service is not ready" : status().detail();
  }

  /** Returns the details of the report. */
  ReplicaDetails details(
      Set<ReplicaOperations.Kind> operations,
      long detachedForEpoch,
      long nextSourceEpoch,
      OperatorTasks tasks,
      ReplicaActivity activity,
      String problem) {
    return new ReplicaDetails(
        condition.applied(),
        replayProblem,
        Stream.of(
                activity.restarting() ? "it is restarting, and takes no writes" : "",
                stall.problem(),
                problem,
                condition.warning())
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining("; ")),
        condition.restartReason(),
        operations,
        detachedForEpoch,
        nextSourceEpoch,
        tasks.endedTask(),
        tasks.error(),
        activity);
  }

  /** Returns the report, with a new sequence number if it has changed. */
  ReplicaReport report(@Nullable ReplicaDetails details) {
    if (!report.equals(build(report.sequence(), details))) {
      report = build(report.sequence() + 1, details);
    }
    return report;
  }

  private ReplicaReport build(long sequence, @Nullable ReplicaDetails details) {
    return new ReplicaReport(
        sequence,
        status().dataId(),
        status().offset(),
        sourceEpoch,
        status().following(),
        positionRequest,
        finalEpoch,
        finalOffset,
        standbyOffsets,
        details);
  }
}
