package io.baton.jepsen.trials;

import io.baton.jepsen.checker.ProcessLifetime;
import io.baton.jepsen.checker.RoleChecker;
import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.AgentArguments;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import io.baton.jepsen.cluster.AgentProcess;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.FencedRegister;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.environment.GroupFilledCheck;
import io.baton.jepsen.machine.Await;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The cluster on which trials run: three coordinators and the members of one group as real
 * processes, and the fenced register that active members write to. It is reused from one trial to
 * the next. Not thread-safe.
 */
public final class TrialCluster implements AutoCloseable {
  public static final String GROUP = "service";
  public static final Duration TIMEOUT = Duration.ofSeconds(60);

  /**
   * The duration of a member's {@code onPassive}. It is long enough to detect a handover that does
   * not wait for it.
   */
  public static final long ON_PASSIVE_MILLIS = 20;

  private static final String LOOPBACK = "127.0.0.1";
  private static final long QUIET_MILLIS = 500;

  private final LocalCluster cluster;
  private final FencedRegister register = FencedRegister.open();
  private final AdminClient adminClient;
  private final TrialOperator operator;
  private final List<TrialMember> members = new ArrayList<>();
  private final List<ProcessLifetime> pastLifetimes = new ArrayList<>();
  private final ClusterSetup setup;
  private final long ttlMillis;
  private String memberClasses;

  private TrialCluster(LocalCluster cluster, ClusterSetup setup, String memberClasses) {
    this.cluster = cluster;
    this.setup = setup;
    this.memberClasses = memberClasses;
    this.adminClient = new AdminClient(cluster.endpoints());
    this.operator = new TrialOperator(cluster, () -> status().getRevision());
    this.ttlMillis =
        setup.ttl().map(Duration::toMillis).orElseGet(() -> status().getSafeTtlMillis());
  }

  /** Starts the cluster, which takes about 20 s. */
  static TrialCluster open(ClusterSetup setup) throws InterruptedException {
    return open(setup, ClusterPlan.of(3), System.getProperty("java.class.path"));
  }

  /**
   * Starts a cluster with the given coordinators and members.
   *
   * @param memberClasses the class path of the members
   */
  public static TrialCluster open(ClusterSetup setup, ClusterPlan plan, String memberClasses)
      throws InterruptedException {
    TrialCluster trialCluster = new TrialCluster(LocalCluster.started(plan), setup, memberClasses);
    try {
      trialCluster.createGroup(GROUP, setup.spec());
      for (int i = 1; i <= setup.members(); i++) {
        trialCluster.members.add(trialCluster.start("m" + i));
      }
      trialCluster.restartAndAwaitRecovery();
      return trialCluster;
    } catch (RuntimeException | InterruptedException e) {
      trialCluster.keepFiles();
      trialCluster.close();
      throw e;
    }
  }

  public long ttlMillis() {
    return ttlMillis;
  }

  public LocalCluster cluster() {
    return cluster;
  }

  /** Creates an additional group with this cluster's TTL. */
  public void createGroup(String name) {
    createGroup(name, GroupSpec.getDefaultInstance());
  }

  private void createGroup(String name, GroupSpec spec) {
    adminClient.create(name, spec.toBuilder().setTtlMillis(ttlMillis).build());
  }

  /** Sets the class path that members use from their next start. */
  public void installMembers(String classes) {
    memberClasses = classes;
  }

  private TrialMember start(String id) {
    return new TrialMember(
        AgentProcess.start(
            AgentProcess.Plan.onLoopback(arguments(id), cluster.directory())
                .withClassPath(memberClasses)));
  }

  private AgentArguments arguments(String id) {
    return new AgentArguments(
        cluster.endpoints(),
        GROUP,
        id,
        id,
        register.address(),
        ttlMillis,
        0,
        "",
        ON_PASSIVE_MILLIS,
        0,
        setup.isSharded() ? 1 : 0,
        hostOf(id),
        "",
        setup.usesPeerAgreement() ? LOOPBACK : "",
        false,
        setup.healthChecked());
  }

  /** Returns the host name that the member reports. Each member has its own. */
  public static String hostOf(String member) {
    return "host-of-" + member;
  }

  // ------------------------------------------------------------------ between trials

  /** Restarts all dead processes, and blocks until the cluster is fully recovered. */
  public void restartAndAwaitRecovery() throws InterruptedException {
    cluster.startAll();
    cluster.awaitServing();
    for (int i = 0; i < members.size(); i++) {
      TrialMember member = members.get(i);
      if (!member.process().isRunning()) {
        pastLifetimes.add(member.lifetime());
        members.set(i, start(member.id()));
      }
    }
    for (TrialMember member : members) {
      member.process().await(Kind.READY, TIMEOUT, 0);
    }
    Await.until("all members to be ready and all slots to be filled", TIMEOUT, this::isRecovered);
    awaitQuiet();
  }

  private boolean isRecovered() {
    GetStatusResponse status = status();
    List<io.baton.proto.v1.Member> ready =
        status.getMembersList().stream()
            .filter(
                m ->
                    m.getGroup().equals(GROUP)
                        && m.getPresence() == Presence.PRESENCE_PRESENT
                        && m.getReadiness() == Readiness.READINESS_READY)
            .toList();
    boolean connected =
        status.getCoordinatorsList().stream().allMatch(c -> c.getLastContactMillis() < 500);
    Group group = groupIn(status);
    int eventCount = members.stream().mapToInt(m -> m.process().serving().size()).sum();
    return connected
        && ready.size() == members.size()
        && GroupFilledCheck.mismatch(group, ready).isEmpty()
        && eventCount == GroupFilledCheck.serving(group).size()
        && (!setup.usesPeerAgreement() || hasAgreementWithAllPeers(group));
  }

  /**
   * Returns whether the active member's peer agreement includes all other members, so that any of
   * them could take over regardless of what the active member does.
   */
  private boolean hasAgreementWithAllPeers(Group group) {
    return group.getLeases(0).getEpoch() == group.getAgreement().getEpoch()
        && group.getAgreement().getPeersCount() == members.size() - 1;
  }

  /**
   * Blocks until no member has reported an event for half a second, so that the last member to join
   * has its final role.
   */
  private void awaitQuiet() throws InterruptedException {
    int before;
    do {
      before = eventCount();
      TimeUnit.MILLISECONDS.sleep(QUIET_MILLIS);
    } while (eventCount() != before);
  }

  private int eventCount() {
    return members.stream().mapToInt(m -> m.process().position()).sum();
  }

  // ------------------------------------------------------------------ during trials

  /**
   * Returns the first active member. There is always one after {@link #restartAndAwaitRecovery}.
   */
  public TrialMember active() {
    return actives().stream()
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("no member is active"));
  }

  /** Returns all active members. */
  public List<TrialMember> actives() {
    return members.stream().filter(m -> m.process().active().isPresent()).toList();
  }

  /** Returns all members that are not active. */
  public List<TrialMember> standbys() {
    return members.stream().filter(m -> m.process().active().isEmpty()).toList();
  }

  /** Returns the current process of each member. */
  public List<TrialMember> members() {
    return List.copyOf(members);
  }

  /**
   * Blocks until {@code onActive} is called on one of the candidates after the given time, and
   * returns the time of that call.
   */
  public long awaitActivation(List<TrialMember> candidates, long sinceNanos)
      throws InterruptedException {
    return Await.value(
        "onActive of " + candidates.stream().map(TrialMember::id).collect(Collectors.joining(", ")),
        TIMEOUT,
        () ->
            candidates.stream()
                .flatMap(m -> m.process().events().stream())
                .filter(e -> e.kind() == Kind.ACTIVATING && e.nanos() > sinceNanos)
                .map(e -> e.nanos())
                .findFirst());
  }

  /**
   * Blocks until {@code onActive} has returned on one of the candidates, and returns that member.
   */
  public TrialMember awaitActive(List<TrialMember> candidates) throws InterruptedException {
    return Await.value(
        "an active member",
        TIMEOUT,
        () -> candidates.stream().filter(m -> m.process().active().isPresent()).findFirst());
  }

  /** Returns the source of operator commands for this cluster. */
  public TrialOperator operator() {
    return operator;
  }

  /** Reads the cluster's status linearizably. */
  public GetStatusResponse status() {
    return adminClient.status();
  }

  /** Reads the group's state linearizably. */
  public Group group() {
    return groupIn(status());
  }

  private static Group groupIn(GetStatusResponse status) {
    return status.getGroupsList().stream()
        .filter(group -> group.getName().equals(GROUP))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("group " + GROUP + " does not exist"));
  }

  /** Returns the lifetime and events of every past and current member process. */
  public List<ProcessLifetime> lifetimes() {
    List<ProcessLifetime> lifetimes = new ArrayList<>(pastLifetimes);
    members.forEach(member -> lifetimes.add(member.lifetime()));
    return lifetimes;
  }

  /** Returns all guarantee violations since this cluster was started. */
  public List<String> violations() {
    List<String> violations = new ArrayList<>(RoleChecker.findViolationsPerSlot(lifetimes()));
    violations.addAll(register.violations());
    return violations;
  }

  /** Keeps the log files after {@link #close}. */
  public void keepFiles() {
    cluster.keepFiles();
  }

  @Override
  public void close() {
    members.forEach(member -> member.process().close());
    adminClient.close();
    register.close();
    cluster.close();
  }
}
