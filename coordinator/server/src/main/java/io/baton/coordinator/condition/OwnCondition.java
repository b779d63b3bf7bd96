package io.baton.coordinator.condition;

import io.baton.coordinator.backup.BackupOutcomes;
import io.baton.coordinator.config.ServerConfig;
import io.baton.coordinator.disk.DiskMonitor;
import io.baton.coordinator.disk.DiskSpaceGuard;
import io.baton.coordinator.raft.fitness.DiskFault;
import io.baton.coordinator.raft.fitness.FaultHistory;
import io.baton.coordinator.raft.fitness.Fitness;
import io.baton.coordinator.security.TrustSettings;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.health.problem.DiskRules;
import io.baton.proto.v1.BackupCondition;
import io.baton.proto.v1.CertificateValidity;
import io.baton.proto.v1.CoordinatorCondition;
import io.baton.proto.v1.CoordinatorSetup;
import io.baton.proto.v1.DiskCondition;
import io.baton.proto.v1.ResourceUsage;
import io.baton.tls.Credentials;
import java.util.List;
import java.util.function.Supplier;

/**
 * Describes this coordinator's setup, resources, disk, backups and certificates. Thread-safe, and
 * never blocks.
 */
public final class OwnCondition {

  /** A successor's disk must be this many times faster than a slow one. */
  private static final int SLOW_MARGIN = 2;

  private final String id;
  private final CoordinatorSetup setup;
  private final DiskSpaceGuard space;
  private final DiskMonitor monitor;
  private final BackupOutcomes backups;
  private final Supplier<List<CertificateValidity>> certificates;
  private final Credentials credentials;
  private final Supplier<ResourceUsage> resources;
  private final FaultHistory history = new FaultHistory();
  private DiskFault fault = DiskFault.NONE;
  private long faultSinceMillis;

  public OwnCondition(
      ServerConfig config,
      String version,
      boolean development,
      DiskSpaceGuard space,
      DiskMonitor monitor,
      BackupOutcomes backups,
      TrustSettings trust,
      Supplier<ResourceUsage> resources) {
    this.resources = resources;
    this.id = config.node().id();
    this.setup =
        CoordinatorSetup.newBuilder()
            .setVersion(version)
            .setLatestLevel(FeatureLevel.LATEST)
            .setElectionMinMillis(config.timing().electionMin().toMillis())
            .setElectionMaxMillis(config.timing().electionMax().toMillis())
            .setTlsMode(trust.modeName())
            .setExposed(config.isExposed())
            .setDevelopment(development)
            .setConfiguredCoordinators(config.coordinators().size())
            .setStartedMillis(System.currentTimeMillis())
            .build();
    this.space = space;
    this.monitor = monitor;
    this.backups = backups;
    this.credentials = trust.credentials();
    this.certificates =
        credentials.isSecure() ? credentials.cachePerKeys(Certificates::of) : List::of;
  }

  String id() {
    return id;
  }

  long maxHeapBytes() {
    return resources.get().getMaxHeapBytes();
  }

  CoordinatorCondition.Builder describe() {
    return CoordinatorCondition.newBuilder()
        .setCoordinatorId(id)
        .setAtMillis(System.currentTimeMillis())
        .setMonotonicNanos(System.nanoTime())
        .setSetup(setup)
        .setDisk(disk())
        .setResources(resources.get())
        .setTlsFilesProblem(credentials.filesProblem())
        .addAllCertificates(certificates.get())
        .setBackup(encode(backups));
  }

  synchronized Fitness fitness() {
    DiskFault current = faultOf(disk());
    DiskFault suspected = history.observe(current, System.nanoTime());
    boolean nearlySlow = DiskRules.isSlow(SLOW_MARGIN * monitor.reading().medianMicros());
    return new Fitness(current, nearlySlow ? suspected.orWorse(DiskFault.SLOW) : suspected, false);
  }

  private synchronized DiskCondition disk() {
    DiskMonitor.Reading reading = monitor.reading();
    DiskCondition.Builder disk =
        DiskCondition.newBuilder()
            .setWatermarkBytes(space.bounds().watermarkBytes())
            .setFloorBytes(space.bounds().floorBytes())
            .setFailure(reading.failure())
            .setStalledMillis(monitor.stalledMillis())
            .setFsyncMicros(reading.sustainedMicros());
    space.freeBytes().ifPresent(disk::setFreeBytes);
    DiskFault current = faultOf(disk.build());
    if (current != fault) {
      fault = current;
      faultSinceMillis = current == DiskFault.NONE ? 0 : System.currentTimeMillis();
    }
    return disk.setSinceMillis(faultSinceMillis).build();
  }

  private static DiskFault faultOf(DiskCondition disk) {
    if (disk.getStalledMillis() > 0) {
      return DiskFault.STALLED;
    } else if (DiskRules.isFull(disk)) {
      return DiskFault.FULL;
    } else if (!disk.getFailure().isEmpty()) {
      return DiskFault.FAILING;
    }
    return DiskRules.isSlow(disk.getFsyncMicros()) ? DiskFault.SLOW : DiskFault.NONE;
  }

  private static BackupCondition encode(BackupOutcomes outcomes) {
    BackupCondition.Builder backup =
        BackupCondition.newBuilder()
            .setDirectory(outcomes.config().directory().toString())
            .setInDataDirectory(outcomes.isInDataDirectory())
            .setIntervalMillis(outcomes.config().interval().toMillis())
            .setStartedMillis(outcomes.started().toEpochMilli())
            .setLastSuccessMillis(outcomes.lastSuccess().toEpochMilli())
            .setUser(System.getProperty("user.name"));
    outcomes
        .failure()
        .ifPresent(failure ->
            backup
                .setFailure(failure.cause())
                .setFailingSinceMillis(failure.since().toEpochMilli())
                .setUnwritable(failure.unwritable()));
    return backup.build();
  }
}
