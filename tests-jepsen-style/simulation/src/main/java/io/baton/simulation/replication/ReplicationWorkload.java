package io.baton.simulation.replication;

import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.ReplicationMode;
import io.baton.proto.v1.Replication;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.invariant.InvariantFailure;
import io.baton.simulation.platform.SimScheduler;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
  private final Map<String, Map<GroupSetting, Long>> settings = new HashMap<>();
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

  public void begin() {
    for (String group : groups()) {
      List<SimDatabase> members =
          cluster.agents().stream()
              .filter(agent -> agent.group().equals(group) && !cluster.isTwin(agent))
              .map(agent -> new SimDatabase(cluster, agent))
              .toList();
      members.forEach(each -> databases.put(each.member(), each));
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

  /** Adds the group's replication settings to a spec. Only the mode changes during a run. */
  public GroupSpec withSettings(String group, GroupSpec spec) {
    if (!cluster.isReplicated(group)) {
      return spec;
    }
    Map<GroupSetting, Long> all = new EnumMap<>(settingsOf(group));
    spec.settings().forEach(all::putIfAbsent);
    return spec.withSettings(all);
  }

  /** Switches between asynchronous and synchronous replication in the group's next spec. */
  public void switchMode(String group) {
    Map<GroupSetting, Long> chosen = settingsOf(group);
    boolean synchronous =
        ReplicationMode.of(GroupSpec.DEFAULT.withSettings(chosen)) == ReplicationMode.SYNCHRONOUS;
    chosen.put(GroupSetting.REPLICATION, modeSetting(!synchronous));
  }

  private Map<GroupSetting, Long> settingsOf(String group) {
    RandomGenerator random = cluster.random();
    return settings.computeIfAbsent(
        group,
        unused ->
            new EnumMap<>(
                Map.of(
                    GroupSetting.REPLICATION,
                    modeSetting(random.nextBoolean()),
                    GroupSetting.POSITION_WAIT,
                    random.nextLong(200, 3_000),
                    GroupSetting.CATCH_UP_DEADLINE,
                    random.nextLong(500, 5_000),
                    GroupSetting.SYNC_TIMEOUT,
                    random.nextLong(500, 3_000))));
  }

  private static long modeSetting(boolean synchronous) {
    return synchronous
        ? Replication.REPLICATION_SYNCHRONOUS_VALUE
        : Replication.REPLICATION_ASYNCHRONOUS_VALUE;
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
    acknowledgedWhenSettled.forEach(
        (group, earlier) -> {
          DataLedger ledger = tracker.ledger(group);
          long primaries = ledger.databases().stream().filter(SimDatabase::isPrimary).count();
          require(primaries == 1, group + " has " + primaries + " primaries", ledger);
          require(
              !earlier.contains(ledger.acknowledged()), group + " acknowledges no writes", ledger);
          for (SimDatabase each : ledger.databases()) {
            require(each.log().contains(earlier), each + " has not caught up", ledger);
            require(
                ledger.lineageOf(each) == ledger.records().lineages().latest().epoch(),
                each + " does not have the latest lineage",
                ledger);
            require(
                ledger.isInSync(each) || !ledger.isSynchronous(),
                each + " is not in the in-sync set",
                ledger);
          }
        });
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
