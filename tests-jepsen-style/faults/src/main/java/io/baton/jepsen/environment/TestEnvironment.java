package io.baton.jepsen.environment;

import io.baton.jepsen.checker.ActiveIntervals;
import io.baton.jepsen.checker.FenceChecker;
import io.baton.jepsen.checker.SlotName;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.FencedRegister;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.ReplicaComparator;
import io.baton.jepsen.history.HistoryFile;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.net.TestNetwork;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.uptime.FailureLog;
import io.baton.jepsen.uptime.HolderFailure;
import io.baton.jepsen.uptime.Impairment;
import io.baton.jepsen.uptime.ImpairmentLog;
import io.baton.jepsen.uptime.LostRole;
import io.baton.jepsen.uptime.RecordingNetwork;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Mode;
import io.baton.testing.Need;
import io.baton.testing.Release;
import io.baton.tls.Credentials;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/**
 * The system under test. It consists of coordinators and the members of several groups, all running
 * as real processes, together with their network, disks and clocks, and the databases that active
 * members write to. One thread controls it.
 */
public final class TestEnvironment implements AutoCloseable {
  private static final int FAULT_PERCENT = 6;
  private static final int DISK_MEGABYTES = 200;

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

  private final Topology topology;
  private final Testbed testbed;
  private final Path directory;
  private final HistoryFile history;
  private final ActiveIntervals activeIntervals;
  private final FenceChecker fencing = new FenceChecker();
  private final OutageLog outages = new OutageLog();
  private final ImpairmentLog impairments = new ImpairmentLog();
  private final FailureLog failures = new FailureLog();
  private final Queue<FaultRepair> endedByRecovery = new ConcurrentLinkedQueue<>();
  private final Map<String, Long> longestTtlMillis = new ConcurrentHashMap<>();
  private final UnexpectedExits exits = new UnexpectedExits();
  private final LocalCluster cluster;
  private final CoordinatorSet coordinators;
  private final LeaderAdminClient admin;
  private final ProcessProbe probe;
  private final Map<String, FencedRegister> databases = new LinkedHashMap<>();
  private final List<MemberProcess> members = new CopyOnWriteArrayList<>();
  private final List<MemberProcess> twins = new ArrayList<>();
  private volatile long recoveredNanos;

  private TestEnvironment(
      Topology topology, Testbed testbed, HistoryFile history, ActiveIntervals activeIntervals) {
    this.topology = topology;
    this.testbed = testbed;
    this.directory = testbed.directory();
    this.history = history;
    this.activeIntervals = activeIntervals;
    this.cluster =
        testbed.prepareCluster(
            ClusterPlan.of(topology.coordinators()).withFlags(FLAGS), this::equip);
    this.coordinators = new CoordinatorSet(cluster, outages, exits);
    this.admin = new LeaderAdminClient(coordinators::targets);
    this.probe = new ProcessProbe(this);
  }

  /** Starts all processes and waits until the cluster is healthy, which takes about 20 s. */
  public static TestEnvironment open(
      Topology topology, Testbed testbed, HistoryFile history, ActiveIntervals activeIntervals)
      throws InterruptedException {
    TestEnvironment env = new TestEnvironment(topology, testbed, history, activeIntervals);
    try {
      env.start();
      return env;
    } catch (RuntimeException | InterruptedException e) {
      testbed.keepFiles();
      env.close();
      throw e;
    }
  }

  /** Gives a coordinator's machine as many kinds of disk faults as are possible here. */
  private Machine equip(Machine machine) {
    return withShim(Need.NAMESPACES.isMet() ? machine.withSmallDisk(DISK_MEGABYTES) : machine);
  }

  private static Machine withShim(Machine machine) {
    return Need.C_COMPILER.isMet() ? machine.withShim() : machine;
  }

  private void start() throws InterruptedException {
    for (int i = 1; i <= versions().oldCoordinators(); i++) {
      cluster.install(i, Versions.PREVIOUS.home());
    }
    cluster.startAll();
    cluster.awaitServing();
    if (System.getProperty(Credentials.PROPERTY) != null) {
      // The operator and the members share one certificate, and an admin cannot be a member.
      testbed.operator().access().setEnforced(false);
    }
    // The first members already hold leases while the others start and compete for the CPUs.
    probe.start();
    int number = 0;
    for (GroupPlan groupPlan : topology.groupPlans()) {
      createGroup(groupPlan);
      databases.put(groupPlan.name(), database(groupPlan.name()));
      for (GroupPlan.MemberPlan memberPlan : groupPlan.members()) {
        number++;
        members.add(
            new MemberProcess(
                memberConfig(
                    groupPlan,
                    memberPlan,
                    memberPlan.member(),
                    stateDirectory(groupPlan, number),
                    versions().ofMember(number))));
      }
    }
    // The bound is for the recovery from one fault. A cold start of all JVMs at once takes longer.
    awaitRecovery(topology.recoveryTimeout().multipliedBy(5));
  }

  /** Creates a group. The name must not be in use. */
  public void createGroup(GroupPlan groupPlan) {
    longestTtlMillis.merge(groupPlan.name(), groupPlan.spec().getTtlMillis(), Math::max);
    var _ =
        admin.command((stub, id) ->
            stub.createGroup(
                CreateGroupRequest.newBuilder()
                    .setId(id)
                    .setName(groupPlan.name())
                    .setSpec(groupPlan.spec())
                    .build()));
  }

  private FencedRegister database(String group) {
    return FencedRegister.open(
        network().harnessHost(),
        attempt -> {
          SlotName slot = new SlotName(group, attempt.slot());
          fencing.recordWrite(slot, attempt.epoch(), attempt.arrivedNanos(), attempt.accepted());
          if (attempt.validAtNanos() != 0) {
            long validAt = machine(attempt.host()).trueNanos(attempt.validAtNanos());
            activeIntervals.recordActive(slot, attempt.writer(), attempt.epoch(), validAt);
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
                    history.sinceStart(validAt),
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
  private String stateDirectory(GroupPlan groupPlan, int number) {
    boolean canProveDeath = number % 2 == 0 || groupPlan.isHeldByPeers();
    return canProveDeath ? directory.resolve("state-m" + number).toString() : "";
  }

  private MemberProcess.Config memberConfig(
      GroupPlan groupPlan,
      GroupPlan.MemberPlan memberPlan,
      String host,
      String stateDirectory,
      Optional<Release> release) {
    return new MemberProcess.Config(
        groupPlan,
        memberPlan,
        host,
        database(groupPlan.name(), memberPlan.member()),
        stateDirectory,
        release,
        FAULT_PERCENT,
        topology.membersWrite() ? WRITE_MILLIS.getOrDefault(groupPlan.mode(), 0L) : 0,
        withShim(machine(host)).location(),
        directory,
        coordinators::endpoints,
        machine(host)::trueNanos,
        outages,
        exits,
        this::onFailure);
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
  public TestNetwork network() {
    return new RecordingNetwork(testbed.machines().network(), impairments);
  }

  /** Returns the log in which the nemeses enter their effects. The network enters its own. */
  public ImpairmentLog impairments() {
    return impairments;
  }

  /** Records an impairment that may last until the cluster has recovered. */
  public void impairUntilRecovery(Impairment.Instance impairment) {
    endedByRecovery.add(impairments.until(impairment, () -> {}));
  }

  /** Returns the failures of the holders in groups that fail over automatically. */
  public FailureLog failures() {
    return failures;
  }

  /** Records that a member's leases must be replaced, for as long as the failure lasts. */
  public void onFailure(
      MemberProcess member,
      HolderFailure.Kind kind,
      Map<Integer, Long> epochs,
      BooleanSupplier stillLasts) {
    GroupPlan plan = member.groupPlan();
    if (plan.failsOverAutomatically() && !epochs.isEmpty()) {
      HolderFailure.Holder holder =
          new HolderFailure.Holder(
              member.id(),
              plan.name(),
              plan.spec(),
              plan.members().stream()
                  .map(GroupPlan.MemberPlan::member)
                  .filter(other -> !other.equals(member.id()))
                  .toList());
      failures.record(
          new HolderFailure(kind, holder, epochs, System.nanoTime(), recoveredNanos), stillLasts);
    }
  }

  private Versions versions() {
    return topology.versions();
  }

  /** Returns the longest TTL that the group has had. */
  public Duration longestTtl(String group) {
    return Duration.ofMillis(longestTtlMillis.getOrDefault(group, 0L));
  }

  /** Returns the share of the time for which the average process was starved. */
  public double starvedShare() {
    return probe.starvedShare();
  }

  /** Records that a command to change the group's TTL is about to be sent. */
  public void onTtlChange(String group, long ttlMillis) {
    longestTtlMillis.merge(group, ttlMillis, Math::max);
    impairments.note(Impairment.TTL_CHANGE.of(group));
  }

  /** Returns the roles that the members have lost so far. */
  public List<LostRole> lostRoles() {
    List<LostRole> lost = new ArrayList<>();
    for (MemberProcess member : members) {
      LostRole.Holder holder =
          new LostRole.Holder(
              member.id(),
              member.group(),
              longestTtl(member.group()),
              member.groupPlan().isHeldByPeers());
      member
          .lifetimes()
          .forEach(life -> lost.addAll(LostRole.find(holder, life.events(), activeIntervals)));
    }
    return lost;
  }

  /** Returns the machine of a coordinator or member. */
  public Machine machine(String host) {
    return testbed.machine(host);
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
  public List<GroupPlan> groupPlans() {
    return topology.groupPlans();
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
    impairUntilRecovery(Impairment.UNREADY.of(member.id()));
    MemberProcess twin =
        new MemberProcess(
            memberConfig(
                member.groupPlan(), member.memberPlan(), member.id() + "t", "", member.release()));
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
  public UnexpectedExits exits() {
    return exits;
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
    coordinators.remove(index);
    coordinators.kill9(index);
    testbed.machines().remove(machine(cluster.id(index)));
  }

  /** Returns the client for operator requests. */
  public LeaderAdminClient admin() {
    return admin;
  }

  /** Starts a simulated operator who makes pending decisions until it is closed. */
  public OnCallOperator startOperator() {
    return new OnCallOperator(admin);
  }

  // ------------------------------------------------------------------ after a storm

  /**
   * Clears all faults and restarts all processes that have exited, without waiting for recovery.
   */
  public void heal() {
    testbed.machines().heal();
    coordinators.present().forEach(coordinators::ensureRunning);
    twins.forEach(MemberProcess::end);
    for (MemberProcess member : members) {
      member.ensureRunning();
      member.restoreHealth();
    }
  }

  /**
   * Waits until the cluster and all groups have recovered.
   *
   * @throws NotRecoveredException if the timeout expires; the message describes what has not
   *     recovered
   */
  public void awaitRecovery(Duration timeout) throws InterruptedException {
    new RecoveryCheck(this).await(timeout);
    exits.clearAllowedExits();
    while (!endedByRecovery.isEmpty()) {
      endedByRecovery.remove().repair();
    }
    recoveredNanos = System.nanoTime();
  }

  /**
   * Shuts down all members gracefully, and compares the coordinators' states.
   *
   * @return a description of the difference, or an empty list if the states are equal
   * @throws IllegalStateException if the coordinators do not reach the same applied index in time
   */
  public List<String> compareReplicas(Duration timeout) throws InterruptedException {
    members.forEach(MemberProcess::close);
    Await.until(
        "the members to exit", timeout, () -> members.stream().noneMatch(MemberProcess::isRunning));
    List<GetStatusResponse> statuses =
        ReplicaComparator.atSameIndex(cluster, coordinators.present(), timeout);
    return ReplicaComparator.areEqual(statuses)
        ? List.of()
        : List.of(ReplicaComparator.describe(statuses));
  }

  /** Keeps the processes' files when the environment is closed. */
  public void keepFiles() {
    testbed.keepFiles();
  }

  @Override
  public void close() {
    probe.close();
    members.forEach(MemberProcess::end);
    twins.forEach(MemberProcess::end);
    databases.values().forEach(FencedRegister::close);
  }
}
