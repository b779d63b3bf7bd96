package io.baton.simulation.replication;

import io.baton.agent.replication.ReplicaOperations;
import io.baton.coordinator.state.replica.ReplicaRecord;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.invariant.InvariantFailure;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Runs a model database for each member of a replicated group, and clients that write to every
 * database that accepts writes. Does nothing unless the scenario has replication.
 */
public final class ReplicationWorkload {
  private static final int MAX_TICK_MILLIS = 200;
  private static final int MAX_WRITES_PER_TICK = 10;
  private static final int MEAN_BUSY_TICKS = 400;
  private static final int MEAN_IDLE_TICKS = 60;
  private static final int MEAN_TICKS_BETWEEN_STALLS = 50;

  private final SimulatedCluster cluster;
  private final ReplicationTracker tracker;
  private final Map<String, SimDatabase> databases = new TreeMap<>();
  private final Map<String, ReplicationSettings> settings = new HashMap<>();
  private final Set<String> withoutOperations = new HashSet<>();
  private final Map<String, WriteLog> acknowledgedWhenSettled = new TreeMap<>();
  private boolean idle;

  public ReplicationWorkload(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.tracker = new ReplicationTracker(cluster);
  }

  /** Returns the replicated groups. */
  public List<String> groups() {
    return cluster.groups().stream().filter(cluster::isReplicated).toList();
  }

  public ReplicationTracker tracker() {
    return tracker;
  }

  public SimDatabase database(String member) {
    return Objects.requireNonNull(databases.get(member));
  }

  /** Returns the optional operations that a member's database supports. */
  Set<ReplicaOperations.Kind> operations(String member) {
    return withoutOperations.contains(member) ? Set.of() : Set.of(ReplicaOperations.Kind.values());
  }

  public void begin() {
    for (String group : groups()) {
      List<SimDatabase> members =
          cluster.members(group).stream().map(agent -> new SimDatabase(cluster, agent)).toList();
      members.forEach(each -> databases.put(each.member(), each));
      // Most groups have one kind of database, and most kinds have the optional operations.
      boolean supported = cluster.random().nextInt(4) != 0;
      members.stream()
          .filter(each -> supported == (cluster.random().nextInt(10) == 0))
          .forEach(each -> withoutOperations.add(each.member()));
      tracker.addGroup(group, members);
      new DatabaseOperator(cluster, tracker.ledger(group)).begin();
    }
    tick();
  }

  private void tick() {
    RandomGenerator random = cluster.random();
    idle ^= random.nextInt(idle ? MEAN_IDLE_TICKS : MEAN_BUSY_TICKS) == 0;
    for (SimDatabase each : databases.values()) {
      if (!idle || cluster.isSettling()) {
        each.write(1 + random.nextInt(MAX_WRITES_PER_TICK));
      }
      if (!cluster.isSettling() && random.nextInt(MEAN_TICKS_BETWEEN_STALLS) == 0) {
        each.stall(random.nextLong(2 * SimScheduler.SECOND));
      }
      each.replicate();
    }
    cluster
        .scheduler()
        .after((1 + random.nextInt(MAX_TICK_MILLIS)) * SimScheduler.MILLI, this::tick);
  }

  /** Adds the group's replication settings to a spec. */
  public GroupSpec withSettings(String group, GroupSpec spec) {
    return cluster.isReplicated(group) ? settingsOf(group).addTo(spec) : spec;
  }

  /** Switches between asynchronous and synchronous replication in the group's next spec. */
  public void switchMode(String group) {
    settingsOf(group).switchMode();
  }

  private ReplicationSettings settingsOf(String group) {
    return settings.computeIfAbsent(group, _ -> new ReplicationSettings(cluster, group));
  }

  /** Notes the acknowledged writes, some time before {@link #checkAtEnd}. */
  public void onSettled() {
    groups()
        .forEach(group -> acknowledgedWhenSettled.put(group, tracker.ledger(group).acknowledged()));
  }

  /**
   * Checks that each group has one primary, whose new writes are acknowledged and reach all
   * members.
   */
  public void checkAtEnd() {
    acknowledgedWhenSettled.forEach((group, earlier) -> {
      DataLedger ledger = tracker.ledger(group);
      long primaries = ledger.databases().stream().filter(SimDatabase::isPrimary).count();
      require(primaries == 1, group + " has " + primaries + " primaries", ledger);
      require(!earlier.contains(ledger.acknowledged()), group + " acknowledges no writes", ledger);
      for (SimDatabase each : ledger.databases()) {
        require(each.log().contains(earlier), each + " has not caught up", ledger);
        require(
            ledger.lineageOf(each) == ledger.records().lineages().latest().epoch(),
            each + " does not have the latest lineage",
            ledger);
        ReplicaRecord record = ledger.records().replica(each.member());
        require(
            record.task() == null
                || record.task().revision() == record.lastReport().details().endedTask(),
            each + " has not ended its task",
            ledger);
      }
      checkInSyncSet(ledger);
    });
  }

  private void checkInSyncSet(DataLedger ledger) {
    long limit = ledger.spec().setting(GroupSetting.MAX_IN_SYNC);
    long inSync = ledger.databases().stream().filter(ledger::isInSync).count();
    require(
        !ledger.isSynchronous() || inSync == Math.min(limit, ledger.databases().size()),
        "the in-sync set is " + ledger.records().inSync(),
        ledger);
  }

  private void require(boolean condition, String problem, DataLedger ledger) {
    if (!condition) {
      throw new InvariantFailure(
          "Progress",
          cluster.scheduler().now(),
          problem
              + "; the databases are "
              + ledger.databases()
              + ", and their records are "
              + ledger.records().replicas().values());
    }
  }
}
