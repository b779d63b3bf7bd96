package io.baton.coordinator.metrics;

import io.baton.coordinator.service.LogStatus;
import io.baton.coordinator.service.StoreStats;
import io.baton.metrics.MeterGroup;
import io.baton.metrics.MetricsPage;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The metrics that a coordinator exposes at {@code /metrics}. Only the leader reports group metrics, so that each group has exactly one set of time series. Owned by the metrics thread.
 */
public final class CoordinatorMeters implements MetricsPage.Source {
  /**
   * The sources of the metrics.
   * @param status the Raft status; may be called on any thread
   * @param store the storage statistics; called on the core thread
   * @param surroundings registers the metrics for the disk, the backups and the certificate
   */
  public record Sources(
      RaftLogCounters log,
      HandoverCounters handovers,
      CoreThreadReader core,
      Supplier<LogStatus> status,
      Supplier<StoreStats> store,
      LongSupplier wallMillis,
      Consumer<MeterGroup> surroundings) {}

  private final Sources sources;
  private Runnable refresh = () -> {};

  /**
   * Creates the meters. Nothing is read before the first scrape.
   */
  public CoordinatorMeters(Sources sources) {
    this.sources = sources;
  }

  @Override
  public void describe(MeterGroup meters) {
    sources.log().describe(meters);
    sources.handovers().describe(meters);
    sources.surroundings().accept(meters);
    ReplicaMeters node = new ReplicaMeters(meters);
    GroupMeters groups = new GroupMeters(meters);
    refresh = () -> show(node, groups);
  }

  @Override
  public void refresh() {
    refresh.run();
  }

  private void show(ReplicaMeters node, GroupMeters groups) {
    Optional<CoordinatorStats> figures =
        sources
            .core()
            .read(
                view -> CoordinatorStats.of(view, sources.log().leading(), sources.store().get()));
    boolean leads = figures.filter(CoordinatorStats::leading).isPresent();
    Optional<GroupStatsCollector> census = leads ? census() : Optional.empty();
    node.show(sources.status().get(), leads && census.isEmpty() ? Optional.empty() : figures);
    groups.show(census, sources.wallMillis().getAsLong());
  }

  /**
   * Collects the statistics of all groups. Returns empty if any page could not be read, because partial totals would be wrong.
   */
  private Optional<GroupStatsCollector> census() {
    GroupStatsCollector census = new GroupStatsCollector(sources.handovers());
    Optional<Boolean> last;
    do {
      last = sources.core().read(view -> census.readPage(view.state()));
    } while (last.isPresent() && !last.get());
    return last.map(whole -> census);
  }
}
