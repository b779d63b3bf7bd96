package io.baton.coordinator.wiring;

import io.baton.coordinator.backup.BackupOutcomes;
import io.baton.coordinator.config.ServerConfig;
import io.baton.coordinator.metrics.CoordinatorMeters;
import io.baton.coordinator.metrics.CoreThreadReader;
import io.baton.coordinator.metrics.HandoverCounters;
import io.baton.coordinator.metrics.RaftLogCounters;
import io.baton.coordinator.raft.RatisLog;
import io.baton.coordinator.rpc.CoreQueue;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.Ticker;
import io.baton.coordinator.service.port.LogListener;
import io.baton.coordinator.service.port.ReplicatedLog;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.storage.RocksStats;
import io.baton.coordinator.storage.RocksStore;
import io.baton.health.problem.Problem;
import io.baton.metrics.CertificateExpiryGauge;
import io.baton.metrics.MeterGroup;
import io.baton.metrics.MetricsPage;
import io.baton.tls.Credentials;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wraps the coordinator's components with counters, and builds the {@code /metrics} page. */
final class MetricsWiring {
  private static final Logger LOG = LoggerFactory.getLogger(MetricsWiring.class);

  /** Well below Prometheus's default scrape timeout of ten seconds. */
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);

  private final ServerConfig config;
  private final RatisLog log;
  private final RaftLogCounters logCounters;
  private final HandoverCounters handovers;
  private volatile Supplier<Optional<List<Problem>>> problems = Optional::empty;
  private final BackupOutcomes backups;

  /** Creates the counters. Must be called before the Raft log is started. */
  MetricsWiring(ServerConfig config, RatisLog log, Ticker ticker, BackupOutcomes backups) {
    this.backups = backups;
    this.config = config;
    this.log = log;
    this.logCounters = new RaftLogCounters(ticker);
    this.handovers = new HandoverCounters(logCounters);
    log.onSync(logCounters::recordFsync);
  }

  ReplicatedLog log() {
    return logCounters.instrument(log);
  }

  LogListener listener(LogListener node) {
    return logCounters.instrument(node);
  }

  /** Updates the handover counters for a history event. */
  void onEvent(HistoryEvent event) {
    handovers.count(event);
  }

  /** Sets the source of the problems, which exists only once the API does. */
  void problems(Supplier<Optional<List<Problem>>> source) {
    problems = source;
  }

  MetricsPage page(CoordinatorApi node, CoreQueue core, RocksStore store, Credentials credentials) {
    return new MetricsPage(
        new CoordinatorMeters(
            new CoordinatorMeters.Sources(
                logCounters,
                handovers,
                new CoreThreadReader(node, core.lane(CoreQueue.Lane.READS)::offer, READ_TIMEOUT),
                log::status,
                () -> RocksStats.of(store),
                System::currentTimeMillis,
                () -> problems.get(),
                meters -> describe(meters, credentials))),
        failure -> LOG.warn("failed to collect metrics", failure));
  }

  private void describe(MeterGroup meters, Credentials credentials) {
    meters
        .child("name", config.cluster(), "id", config.node().id())
        .gauge("baton_coordinator_info", "The cluster name and this coordinator's id.", () -> 1);
    File data = RaftWiring.of(config).directory().toFile();
    meters.gauge(
        "baton_disk_free_bytes",
        "Free space on the file system of the data directory.",
        data::getUsableSpace);
    CertificateExpiryGauge.register(credentials, meters);
    describe(meters, backups);
  }

  private void describe(MeterGroup meters, BackupOutcomes backup) {
    meters.gauge(
        "baton_backup_timestamp_seconds",
        "The latest time at which the state was known to be backed up, or 0 if there is no backup.",
        () -> backup.lastSuccess().getEpochSecond());
    meters.gauge(
        "baton_backup_interval_seconds",
        "The configured interval between backups.",
        () -> backup.config().interval().toMillis() / 1000.0);
  }
}
