package io.baton.coordinator.metrics;

import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.service.port.StoreStats;
import io.baton.health.problem.Problem;
import io.baton.metrics.MeterGroup;
import io.baton.metrics.MetricsPage;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The metrics that a coordinator exposes at {@code /metrics}. Only the leader reports group
 * metrics, so that each group has exactly one set of time series. Owned by the metrics thread.
 *
 * <p>A scrape needs one short read on the core thread. The groups and their problems take time in
 * proportion to the cluster's size, so scrapes share a reading of them for a proportional time.
 */
public final class CoordinatorMeters implements MetricsPage.Source {
  /** How many groups, members and slots extend the sharing of a reading by one millisecond. */
  private static final int ITEMS_PER_SHARED_MILLI = 2;

  /** Less than any alert waits, so that a short problem cannot appear to last long enough. */
  private static final long MAX_SHARED_MILLIS = 10_000;

  /**
   * The sources of the metrics.
   *
   * @param status the Raft status; may be called on any thread
   * @param store the storage statistics; called on the core thread
   * @param problems derives the problems, or returns empty if another coordinator is the leader
   * @param environmentMeters registers the metrics for the disk, the backups and the certificate
   */
  public record Sources(
      RaftLogCounters log,
      HandoverCounters handovers,
      CoreThreadReader core,
      Supplier<LogStatus> status,
      Supplier<StoreStats> store,
      LongSupplier wallMillis,
      Supplier<Optional<List<Problem>>> problems,
      Consumer<MeterGroup> environmentMeters) {}

  private final Sources sources;
  private Runnable refresh = () -> {};
  private long readAtMillis;
  private long sharedMillis;

  /** Creates the meters. Nothing is read before the first scrape. */
  public CoordinatorMeters(Sources sources) {
    this.sources = sources;
  }

  @Override
  public void register(MeterGroup meters) {
    sources.log().register(meters);
    sources.handovers().register(meters);
    sources.environmentMeters().accept(meters);
    ReplicaMeters node = new ReplicaMeters(meters);
    GroupMeters groups = new GroupMeters(meters);
    JobMeters jobs = new JobMeters(meters);
    ProblemMeters problems = new ProblemMeters(meters);
    refresh = () -> update(node, groups, jobs, problems);
  }

  @Override
  public void refresh() {
    refresh.run();
  }

  private void update(
      ReplicaMeters node, GroupMeters groups, JobMeters jobs, ProblemMeters problems) {
    Optional<CoordinatorStats> stats =
        sources
            .core()
            .read(
                view -> CoordinatorStats.of(view, sources.log().leading(), sources.store().get()));
    boolean isLeader = stats.filter(CoordinatorStats::leading).isPresent();
    long ageMillis = sources.wallMillis().getAsLong() - readAtMillis;
    if (isLeader && ageMillis >= 0 && ageMillis < sharedMillis) {
      node.update(sources.status().get(), stats);
      return;
    }
    Optional<GroupStatsCollector> groupStats = isLeader ? groupStats() : Optional.empty();
    node.update(
        sources.status().get(), isLeader && groupStats.isEmpty() ? Optional.empty() : stats);
    long nowMillis = sources.wallMillis().getAsLong();
    groups.update(groupStats, nowMillis);
    jobs.update(groupStats.map(GroupStatsCollector::jobs), nowMillis);
    boolean responsive = isLeader ? groupStats.isPresent() : stats.isPresent();
    Optional<List<Problem>> found = responsive ? sources.problems().get() : Optional.empty();
    problems.update(found);
    readAtMillis = sources.wallMillis().getAsLong();
    sharedMillis =
        found.isPresent() ? groupStats.map(CoordinatorMeters::sharedMillisOf).orElse(0L) : 0;
  }

  /** A cluster that fits into one page is read for every scrape. */
  private static long sharedMillisOf(GroupStatsCollector reading) {
    return reading.visited() <= GroupStatsCollector.PAGE_SIZE
        ? 0
        : Math.min(MAX_SHARED_MILLIS, reading.visited() / ITEMS_PER_SHARED_MILLI);
  }

  /**
   * Collects the statistics of all groups. Returns empty if any page could not be read, because
   * partial totals would be wrong.
   */
  private Optional<GroupStatsCollector> groupStats() {
    GroupStatsCollector groupStats = new GroupStatsCollector(sources.handovers());
    Optional<Boolean> lastPage;
    do {
      lastPage = sources.core().read(view -> groupStats.readPage(view.state()));
    } while (lastPage.isPresent() && !lastPage.get());
    return lastPage.map(_ -> groupStats);
  }
}
