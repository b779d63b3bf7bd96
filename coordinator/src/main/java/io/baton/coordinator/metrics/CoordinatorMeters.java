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
 * What a coordinator shows at {@code /metrics}. Only the leader speaks of groups, so that each has
 * one set of series. The page's thread owns it.
 */
public final class CoordinatorMeters implements MetricsPage.Source {
  /**
   * Where the figures come from.
   *
   * @param status asked on any thread
   * @param store asked on the core thread
   * @param surroundings registers what is known of the process's files: disk, backups, certificate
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

  /** Reads nothing before it is asked. */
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

  /** Empty where a page did not come: sums of a part would be wrong. */
  private Optional<GroupStatsCollector> census() {
    GroupStatsCollector census = new GroupStatsCollector(sources.handovers());
    Optional<Boolean> last;
    do {
      last = sources.core().read(view -> census.readPage(view.state()));
    } while (last.isPresent() && !last.get());
    return last.map(whole -> census);
  }
}
