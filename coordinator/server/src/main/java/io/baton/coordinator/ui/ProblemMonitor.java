package io.baton.coordinator.ui;

import io.baton.coordinator.rpc.InProcessApi;
import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.query.StatusFacts;
import io.baton.coordinator.task.DaemonThreads;
import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemFacts;
import io.baton.health.problem.Problems;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.ProblemOnset;
import io.grpc.StatusRuntimeException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Derives the problems on the leader, for the metrics, and remembers when it first saw each of
 * them. It reads the state like any other client, and less often the longer that takes.
 * Thread-safe.
 */
public final class ProblemMonitor implements StatusFacts, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ProblemMonitor.class);
  private static final long MIN_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long MAX_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int MAX_ONSETS = 1_000;

  /** The pause between two periodic reads, as a multiple of the time that the last one took. */
  private static final int PAUSE_FACTOR = 100;

  private final LocalStateReader reader;
  private final BooleanSupplier isLeader;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("baton-problems"));

  private volatile List<Problem> latest = List.of();

  /** Starts the monitor. The Raft log must already be started. */
  public ProblemMonitor(InProcessApi api, BooleanSupplier isLeader) {
    this.reader = new LocalStateReader(api, GroupScope.ALL);
    this.isLeader = isLeader;
    schedule(MIN_PAUSE_NANOS);
  }

  private void schedule(long pauseNanos) {
    if (!thread.isShutdown()) {
      var _ = thread.schedule(this::tick, pauseNanos, TimeUnit.NANOSECONDS);
    }
  }

  private void tick() {
    long startNanos = System.nanoTime();
    try {
      var _ = read();
    } catch (RuntimeException e) {
      LOG.warn("failed to derive the list of problems", e);
    }
    long pauseNanos = PAUSE_FACTOR * (System.nanoTime() - startNanos);
    schedule(Math.max(MIN_PAUSE_NANOS, Math.min(MAX_PAUSE_NANOS, pauseNanos)));
  }

  /**
   * Reads the state, and returns the current problems. Blocks.
   *
   * @return empty if another coordinator is the leader, or if this one is too busy to respond
   */
  public synchronized Optional<List<Problem>> read() {
    try {
      if (!isLeader.getAsBoolean()) {
        latest = List.of();
        // Without a leader, no other coordinator would report a problem.
        return Optional.of(ProblemFacts.of(reader.status(), List.of()))
            .filter(ProblemFacts::isLeaderless)
            .map(facts -> Problems.of(facts).all());
      }
      GetStatusResponse.Builder status = reader.status().toBuilder();
      reader.groups(status::addGroups);
      reader.members("", status::addMembers);
      ProblemFacts facts = ProblemFacts.of(status.build(), reader.problemJobs(""));
      latest = dated(Problems.of(facts).all(), facts.nowMillis());
      return Optional.of(latest);
    } catch (StatusRuntimeException startingOrBusy) {
      return Optional.empty();
    }
  }

  /** The status has only the first onsets, so the previous list supplies the others. */
  private List<Problem> dated(List<Problem> problems, long nowMillis) {
    Map<Problem.Key, Long> firstSeen = new HashMap<>();
    latest.forEach(problem -> firstSeen.put(problem.key(), problem.sinceMillis()));
    return problems.stream()
        .map(problem ->
            problem.sinceMillis() == 0
                ? problem.since(firstSeen.getOrDefault(problem.key(), nowMillis))
                : problem)
        .toList();
  }

  /** The subject of a cluster's problem may be a name that a limited account must not see. */
  @Override
  public void addTo(GetStatusResponse.Builder status, GroupScope scope) {
    if (status.getLeaderId().equals(status.getAnsweredBy())) {
      latest.stream()
          .filter(problem ->
              problem.group().isEmpty() ? !scope.limited() : scope.covers(problem.group()))
          .limit(MAX_ONSETS)
          .forEach(problem ->
              status.addProblemOnsets(
                  ProblemOnset.newBuilder()
                      .setCode(problem.code().id())
                      .setGroup(problem.group())
                      .setSubject(problem.subject())
                      .setSinceMillis(problem.sinceMillis())));
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
