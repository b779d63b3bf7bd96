package io.baton.jepsen.environment;

import io.baton.jepsen.checker.ActiveIntervals;
import io.baton.jepsen.checker.FenceChecker;
import io.baton.jepsen.checker.SlotName;
import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.FencedRegister;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.ProcessLocation;
import io.baton.jepsen.cluster.ReplicaComparator;
import io.baton.jepsen.cluster.TemporaryDirectories;
import io.baton.jepsen.history.HistoryFile;
import io.baton.jepsen.net.TestNetwork;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Mode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The system under test. It consists of coordinators and the members of several groups, all running
 * as real processes, together with their network, disks and clocks, and the databases that active
 * members write to. One thread controls it.
 */
public final class TestEnvironment implements AutoCloseable {
  private static final int TROUBLE_PERCENT = 6;

  /** The write interval for each mode. Modes with more active slots write less often. */
  private static final Map<Mode, Long> WRITE_MILLIS =
      Map.of(
          Mode.MODE_ACTIVE_PASSIVE,
          20L,
          Mode.MODE_N_ACTIVE,
          40L,
          Mode.MODE_ALL_ACTIVE,
          40L,
          Mode.MODE_SHARDED,
          60L);

  private static final String[] FLAGS = {
    "--advanced.disk-watermark=48MB",
    "--advanced.disk-floor=24MB",
    "--advanced.segment-size=1MB",
    "--advanced.snapshot-entries=3000",
    "--advanced.kept-entries=1000"
  };

  private final Topology cast;
  private final Path directory = TemporaryDirectories.temporary("baton-torture.");
  private final TestNetwork fabric;
  private final HostFaults hosts;
  private final HistoryFile history;
  private final ActiveIntervals beliefs;
  private final FenceChecker fencing = new FenceChecker();
  private final OutageLog outages = new OutageLog();
  private final UnexpectedExits deaths = new UnexpectedExits();
  private final LocalCluster cluster;
  private final CoordinatorSet coordinators;
  private final LeaderAdminClient admin;
  private final Map<String, FencedRegister> databases = new LinkedHashMap<>();
  private final List<MemberProcess> members = new ArrayList<>();
  private final List<MemberProcess> twins = new ArrayList<>();

  private TestEnvironment(
      Topology cast,
      TestNetwork fabric,
      HostFaults hosts,
      HistoryFile history,
      ActiveIntervals beliefs) {
    this.cast = cast;
    this.fabric = fabric;
    this.hosts = hosts;
    this.history = history;
    this.beliefs = beliefs;
    this.cluster =
        LocalCluster.prepared(
            ClusterPlan.of(cast.coordinators())
                .withFlags(FLAGS)
                .withPlacement(this::coordinatorSites),
            directory);
    this.coordinators = new CoordinatorSet(cluster, outages, deaths);
    this.admin = new LeaderAdminClient(coordinators::targets);
  }

  /** Starts all processes and waits until the cluster is healthy, which takes about 20 s. */
  public static TestEnvironment open(
      Topology cast,
      TestNetwork fabric,
      HostFaults hosts,
      HistoryFile history,
      ActiveIntervals beliefs)
      throws InterruptedException {
    TestEnvironment scene = new TestEnvironment(cast, fabric, hosts, history, beliefs);
    try {
      scene.begin();
      return scene;
    } catch (RuntimeException | InterruptedException e) {
      scene.cluster.keepFiles();
      scene.close();
      throw e;
    }
  }

  private List<ProcessLocation> coordinatorSites(List<String> ids) {
    return ids.stream()
        .map(
            id ->
                fabric
                    .coordinator(id)
                    .withEnvironment(hosts.coordinator(id, directory.resolve(id))))
        .toList();
  }

  private void begin() throws InterruptedException {
    cluster.startAll();
    cluster.awaitServing();
    int number = 0;
    for (GroupPlan team : cast.teams()) {
      createGroup(team);
      databases.put(team.name(), database(team.name()));
      for (GroupPlan.Seat seat : team.seats()) {
        number++;
        members.add(
            new MemberProcess(home(team, seat, seat.member(), stateDirectory(team, number))));
      }
    }
    // The bound is for the recovery from one fault. A cold start of all JVMs at once takes longer.
    awaitWhole(cast.bound().multipliedBy(5));
  }

  /** Creates a group. The name must not be in use. */
  public void createGroup(GroupPlan team) {
    var unused =
        admin.command(
            (stub, id) ->
                stub.createGroup(
                    CreateGroupRequest.newBuilder()
                        .setId(id)
                        .setName(team.name())
                        .setSpec(team.spec())
                        .build()));
  }

  private FencedRegister database(String group) {
    return FencedRegister.open(
        fabric.harnessHost(),
        attempt -> {
          SlotName slot = new SlotName(group, attempt.slot());
          fencing.arrived(slot, attempt.epoch(), attempt.arrivedNanos(), attempt.accepted());
          if (attempt.believedNanos() != 0) {
            long believed = hosts.trueNanos(attempt.host(), attempt.believedNanos());
            beliefs.believed(slot, attempt.writer(), attempt.epoch(), believed);
            history.add(
                "write",
                attempt.arrivedNanos(),
                Map.of(
                    "group",
                    group,
                    "slot",
                    attempt.slot(),
                    "writer",
                    attempt.writer(),
                    "epoch",
                    attempt.epoch(),
                    "believed",
                    history.since(believed),
                    "accepted",
                    attempt.accepted() ? "yes" : "no"));
          }
        });
  }

  /**
   * Returns the member's state directory, or an empty string for none. Every second member has one,
   * and can therefore prove that its previous process is dead. Under {@code hold-if-peers-agree}
   * all members have one, because no other member may get the lease before that proof.
   */
  private String stateDirectory(GroupPlan team, int number) {
    boolean proves =
        number % 2 == 0
            || team.spec().getFailover().getOnCoordinatorLoss()
                == CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE;
    return proves ? directory.resolve("state-m" + number).toString() : "";
  }

  private MemberProcess.Home home(
      GroupPlan team, GroupPlan.Seat seat, String host, String stateDirectory) {
    return new MemberProcess.Home(
        team,
        seat,
        host,
        database(team.name(), seat.member()),
        stateDirectory,
        TROUBLE_PERCENT,
        cast.membersWrite() ? WRITE_MILLIS.getOrDefault(team.mode(), 0L) : 0,
        fabric.agent(host).withEnvironment(hosts.agent(host)),
        directory,
        coordinators::endpoints,
        nanos -> hosts.trueNanos(host, nanos),
        outages,
        deaths);
  }

  private String database(String group, String member) {
    FencedRegister database = databases.get(group);
    if (database == null) {
      throw new IllegalStateException(member + " has no database");
    }
    return database.address();
  }

  // ------------------------------------------------------------------ components

  /** Returns the network. */
  public TestNetwork fabric() {
    return fabric;
  }

  /** Returns the hosts' disks and clocks. */
  public HostFaults hosts() {
    return hosts;
  }

  /** Returns the coordinators that currently belong to the cluster. */
  public CoordinatorSet coordinators() {
    return coordinators;
  }

  /** Returns the cluster of all coordinators, including removed ones. */
  public LocalCluster cluster() {
    return cluster;
  }

  /** Returns the group plans. */
  public List<GroupPlan> teams() {
    return cast.teams();
  }

  /** Returns the members of all groups. */
  public List<MemberProcess> members() {
    return List.copyOf(members);
  }

  /**
   * Starts a twin: a second process with the same member id on a separate host, as if the service
   * had been configured twice. Stop it with {@link MemberProcess#end}.
   */
  public MemberProcess startTwin(MemberProcess member) {
    MemberProcess twin =
        new MemberProcess(home(member.team(), member.seat(), member.id() + "t", ""));
    twins.add(twin);
    return twin;
  }

  /** Returns all twins that were ever started. */
  public List<MemberProcess> twins() {
    return List.copyOf(twins);
  }

  /** Returns the databases, by group. */
  public Map<String, FencedRegister> databases() {
    return Map.copyOf(databases);
  }

  /** Returns the log of process outages. */
  public OutageLog outages() {
    return outages;
  }

  /** Returns the record of processes that exited on their own. */
  public UnexpectedExits deaths() {
    return deaths;
  }

  /** Returns the checker that records which writes the fences accepted and rejected. */
  public FenceChecker fencing() {
    return fencing;
  }

  /** Returns the run's history file. */
  public HistoryFile history() {
    return history;
  }

  /**
   * Discards a coordinator that was removed from the cluster, along with its process, host and
   * disk.
   */
  public void discard(int index) {
    coordinators.removed(index);
    coordinators.kill9(index);
    fabric.remove(cluster.id(index));
    hosts.remove(cluster.id(index));
  }

  /** Returns the client for operator requests. */
  public LeaderAdminClient admin() {
    return admin;
  }

  /** Starts a simulated operator who makes pending decisions until it is closed. */
  public OnCallOperator beginDuty() {
    return new OnCallOperator(admin);
  }

  // ------------------------------------------------------------------ after a storm

  /**
   * Clears all faults and restarts all processes that have exited, without waiting for recovery.
   */
  public void mend() {
    fabric.heal();
    hosts.mend();
    coordinators.present().forEach(coordinators::ensureRunning);
    twins.forEach(MemberProcess::end);
    for (MemberProcess member : members) {
      member.ensureRunning();
      member.well();
    }
  }

  /**
   * Waits until the cluster and all groups have recovered.
   *
   * @throws NotRecoveredException if the timeout expires; the message describes what has not
   *     recovered
   */
  public void awaitWhole(Duration patience) throws InterruptedException {
    new RecoveryCheck(this).await(patience);
    deaths.mended();
  }

  /**
   * Shuts down all members gracefully, and compares the coordinators' states.
   *
   * @return a description of the difference, or an empty list if the states are equal
   * @throws IllegalStateException if the coordinators do not reach the same applied index in time
   */
  public List<String> compareReplicas(Duration patience) throws InterruptedException {
    members.forEach(MemberProcess::close);
    Await.until(
        "the members to exit",
        patience,
        () -> members.stream().noneMatch(MemberProcess::isRunning));
    List<GetStatusResponse> same =
        ReplicaComparator.atOneEntry(cluster, coordinators.present(), patience);
    return ReplicaComparator.areEqual(same) ? List.of() : List.of(ReplicaComparator.words(same));
  }

  /** Keeps the processes' files when the environment is closed. */
  public void keepFiles() {
    cluster.keepFiles();
  }

  @Override
  public void close() {
    members.forEach(MemberProcess::end);
    twins.forEach(MemberProcess::end);
    databases.values().forEach(FencedRegister::close);
    coordinators.present().forEach(coordinators::thaw);
    for (int i = 0; i < cluster.size(); i++) {
      coordinators.kill9(i);
    }
    hosts.close();
    cluster.close();
    fabric.close();
  }
}
