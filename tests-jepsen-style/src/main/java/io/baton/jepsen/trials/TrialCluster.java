package io.baton.jepsen.trials;

import io.baton.jepsen.checker.ProcessLifetime;
import io.baton.jepsen.checker.RoleChecker;
import io.baton.jepsen.cluster.AgentArguments;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import io.baton.jepsen.cluster.AgentProcess;
import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.FencedRegister;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.environment.GroupFilledCheck;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.Endpoint;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.GetStatusRequest;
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
  public static final Duration PATIENCE = Duration.ofSeconds(60);

  /**
   * The duration of a member's {@code onPassive}. It is long enough to detect a handover that does
   * not wait for it.
   */
  public static final long LEAVE_MILLIS = 20;

  private static final String LOOPBACK = "127.0.0.1";
  private static final long QUIET_MILLIS = 500;

  private final LocalCluster cluster;
  private final FencedRegister register = FencedRegister.open();
  private final ClusterClient client;
  private final TrialOperator operator;
  private final List<TrialMember> members = new ArrayList<>();
  private final List<ProcessLifetime> ended = new ArrayList<>();
  private final ClusterSetup setting;
  private final long ttlMillis;
  private String memberClasses;

  private TrialCluster(LocalCluster cluster, ClusterSetup setting, String memberClasses) {
    this.cluster = cluster;
    this.setting = setting;
    this.memberClasses = memberClasses;
    this.client =
        new ClusterClient(
            Endpoint.parseList(String.join(",", cluster.endpoints())), PATIENCE, notice -> {});
    this.operator = new TrialOperator(cluster, () -> status().getRevision());
    this.ttlMillis =
        setting.ttl().map(Duration::toMillis).orElseGet(() -> status().getSafeTtlMillis());
  }

  /** Starts the cluster, which takes about 20 s. */
  static TrialCluster open(ClusterSetup setting) throws InterruptedException {
    return open(setting, ClusterPlan.of(3), System.getProperty("java.class.path"));
  }

  /**
   * Starts a cluster with the given coordinators and members.
   *
   * @param memberClasses the class path of the members
   */
  public static TrialCluster open(ClusterSetup setting, ClusterPlan plan, String memberClasses)
      throws InterruptedException {
    TrialCluster stage = new TrialCluster(LocalCluster.started(plan), setting, memberClasses);
    try {
      stage.createGroup(GROUP, setting.spec());
      for (int i = 1; i <= setting.members(); i++) {
        stage.members.add(stage.start("m" + i));
      }
      stage.settle();
      return stage;
    } catch (RuntimeException | InterruptedException e) {
      stage.keepFiles();
      stage.close();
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
    client.command(
        (stub, id) ->
            stub.createGroup(
                CreateGroupRequest.newBuilder()
                    .setId(id)
                    .setName(name)
                    .setSpec(spec.toBuilder().setTtlMillis(ttlMillis))
                    .build()));
  }

  /** Sets the class path that members use from their next start. */
  public void installMembers(String classes) {
    memberClasses = classes;
  }

  private TrialMember start(String id) {
    return new TrialMember(
        AgentProcess.start(
            AgentProcess.Plan.here(arguments(id), cluster.directory())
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
        LEAVE_MILLIS,
        0,
        setting.isShared() ? 1 : 0,
        hostOf(id),
        "",
        setting.peersAgree() ? LOOPBACK : "",
        false,
        setting.checked());
  }

  /** Returns the host name that the member reports. Each member has its own. */
  public static String hostOf(String member) {
    return "host-of-" + member;
  }

  // ------------------------------------------------------------------ between trials

  /** Restarts all dead processes, and blocks until the cluster is fully recovered. */
  public void settle() throws InterruptedException {
    cluster.startAll();
    cluster.awaitServing();
    for (int i = 0; i < members.size(); i++) {
      TrialMember member = members.get(i);
      if (!member.process().isRunning()) {
        ended.add(member.life());
        members.set(i, start(member.id()));
      }
    }
    for (TrialMember member : members) {
      member.process().await(Kind.READY, PATIENCE, 0);
    }
    Await.until("all members to be ready and all slots to be filled", PATIENCE, this::isWhole);
    awaitQuiet();
  }

  private boolean isWhole() {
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
    int told = members.stream().mapToInt(m -> m.process().serving().size()).sum();
    return connected
        && ready.size() == members.size()
        && GroupFilledCheck.missing(group, ready).isEmpty()
        && told == GroupFilledCheck.serving(group).size()
        && (!setting.peersAgree() || reliesOnAll(group));
  }

  /**
   * Returns whether the active member's peer agreement includes all other members, so that any of
   * them could take over regardless of what the active member does.
   */
  private boolean reliesOnAll(Group group) {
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
      before = told();
      TimeUnit.MILLISECONDS.sleep(QUIET_MILLIS);
    } while (told() != before);
  }

  private int told() {
    return members.stream().mapToInt(m -> m.process().position()).sum();
  }

  // ------------------------------------------------------------------ during trials

  /** Returns the first active member. There is always one after {@link #settle}. */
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
        PATIENCE,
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
        PATIENCE,
        () -> candidates.stream().filter(m -> m.process().active().isPresent()).findFirst());
  }

  /** Returns the source of operator commands for this cluster. */
  public TrialOperator operator() {
    return operator;
  }

  /** Reads the cluster's status linearizably. */
  public GetStatusResponse status() {
    return client.read(false, stub -> stub.getStatus(GetStatusRequest.getDefaultInstance()));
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
  public List<ProcessLifetime> lives() {
    List<ProcessLifetime> lives = new ArrayList<>(ended);
    members.forEach(member -> lives.add(member.life()));
    return lives;
  }

  /** Returns all guarantee violations since this cluster was started. */
  public List<String> broken() {
    List<String> broken = new ArrayList<>(RoleChecker.brokenInSlots(lives()));
    broken.addAll(register.broken());
    return broken;
  }

  /** Keeps the log files after {@link #close}. */
  public void keepFiles() {
    cluster.keepFiles();
  }

  @Override
  public void close() {
    members.forEach(member -> member.process().close());
    client.close();
    register.close();
    cluster.close();
  }
}
