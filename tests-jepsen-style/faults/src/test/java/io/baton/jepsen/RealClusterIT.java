package io.baton.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.ActiveMember;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupUpdate;
import io.baton.agent.watch.GroupWatch;
import io.baton.cli.Main;
import io.baton.cli.output.ProcessStreams;
import io.baton.jepsen.cluster.AgentArguments;
import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import io.baton.jepsen.cluster.AgentProcess;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.FencedRegister;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Endpoint;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import io.baton.testing.Size;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * Runs three coordinators and two members, each in its own process, through one scenario. The tests
 * are ordered, and each continues from the state that the previous one left. The default tier has
 * the failover, and skips the later faults.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(600)
final class RealClusterIT {
  /** Includes the start of a JVM, which can take over a minute beside other modules' tests. */
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final String GROUP = "orders";

  /** The TTL until the failover, which has to wait for it. */
  private static final long TTL_MILLIS = 10_000;

  /** The TTL of the later steps, in which no lease may expire however slow the machine is. */
  private static final long LONG_TTL_MILLIS = 60_000;

  private final FencedRegister register = FencedRegister.open();
  private final List<Event> watched = new CopyOnWriteArrayList<>();
  private LocalCluster cluster;
  private final List<GroupSnapshot> snapshots = new CopyOnWriteArrayList<>();
  private ClusterClient watcher;
  private GroupWatch router;
  private Thread watch;
  private AgentProcess active;
  private AgentProcess standby;

  @BeforeAll
  void startCoordinators() throws InterruptedException {
    // An -Xshare option keeps the launcher from building its class archive, which only pays off
    // with the restarts of the whole scenario.
    ClusterPlan plan = ClusterPlan.of(3);
    cluster = LocalCluster.started(Size.of(plan.withJvmOptions("-Xmx256m", "-Xshare:auto"), plan));
    watcher =
        new ClusterClient(
            Endpoint.parseList(endpoints()), Credentials.ofThisProcess(), TIMEOUT, notice -> {});
    watch = new Thread(this::followUntilInterrupted, "watch");
    watch.start();
    router =
        GroupWatch.builder()
            .endpoints(cluster.endpoints().toArray(String[]::new))
            .group(GROUP)
            .listener(snapshots::add)
            .open();
    active = agent("m1");
    standby = agent("m2");
  }

  @AfterAll
  void stopEverything() throws InterruptedException {
    active.close();
    standby.close();
    watch.interrupt();
    watch.join(TIMEOUT.toMillis());
    watcher.close();
    router.close();
    cluster.close();
    register.close();
    assertThat(watch.isAlive())
        .as("the watch thread must have exited, or it could fail during another test")
        .isFalse();
  }

  private void followUntilInterrupted() {
    try {
      watcher.events().follow(1, "", watched::add);
    } catch (CommandFailure failure) {
      if (failure.code() != ExitCode.INTERRUPTED) {
        throw failure;
      }
    }
  }

  @Test
  @Order(1)
  void aMemberThatWaitedForItsGroupIsGrantedTheLease() throws InterruptedException {
    runSuccessfully("group", "create", GROUP, "--ttl", TTL_MILLIS + "ms");

    AgentEvent granted =
        Await.value("a grant", TIMEOUT, () -> active.active().or(() -> standby.active()));

    assertThat(granted.epoch()).isPositive();
    assertThat(granted.detail("write")).isEqualTo("accepted");
  }

  @Test
  @Order(2)
  void theStandbyTakesOverFromAKilledActive() throws InterruptedException {
    awaitReady(active);
    awaitReady(standby);
    long epoch = Await.value("a holder", TIMEOUT, this::findHolder).epoch();
    int position = standby.position();

    long killed = System.nanoTime();
    active.kill9();
    AgentEvent taken = standby.await(Kind.ACTIVE, TIMEOUT, position);
    runSuccessfully("group", "set", GROUP, "--ttl", LONG_TTL_MILLIS + "ms");

    assertThat(taken.epoch()).isGreaterThan(epoch);
    assertThat(Duration.ofNanos(taken.nanos() - killed))
        .as("the takeover must wait until the lease has expired")
        .isGreaterThan(Duration.ofMillis(TTL_MILLIS / 2));
    swap();
  }

  @Test
  @Order(3)
  @Tag(Tier.SLOW)
  void anOperatorMovesTheLeaseBack() throws InterruptedException {
    standby = agent(standby.member());
    awaitReady(standby);
    int position = active.position();

    runSuccessfully("switchover", GROUP, "--to", standby.member(), "--wait");

    AgentEvent stopped = active.await(Kind.PASSIVE, TIMEOUT, position);
    AgentEvent started = standby.await(Kind.ACTIVATING, TIMEOUT, 0);
    assertThat(stopped.detail("cause")).isEqualTo("SWITCHOVER");
    assertThat(started.nanos()).isGreaterThan(stopped.nanos());
    standby.await(Kind.ACTIVE, TIMEOUT, 0);
    swap();
  }

  @Test
  @Order(4)
  @Tag(Tier.SLOW)
  void theFormerHolderFailsItsLeaseAssertionAndCannotWrite() throws InterruptedException {
    standby.send("assert");
    standby.send("write");
    active.send("assert");
    active.send("write");

    assertThat(standby.await(Kind.ASSERTED, TIMEOUT, 0).detail("result")).isEqualTo("threw");
    assertThat(standby.await(Kind.WRITTEN, TIMEOUT, 0).detail("result")).isEqualTo("refused");
    assertThat(active.await(Kind.ASSERTED, TIMEOUT, 0).detail("result")).isEqualTo("valid");
    assertThat(active.await(Kind.WRITTEN, TIMEOUT, 0).detail("result")).isEqualTo("accepted");
  }

  @Test
  @Order(5)
  @Tag(Tier.SLOW)
  void aFollowerThatIsKilledComesBackWithTheSameStateAndNoRoleChanges()
      throws InterruptedException {
    int leader = cluster.awaitLeader(TIMEOUT);
    int follower = (leader + 1) % cluster.size();
    int before = active.position() + standby.position();

    List<GroupUpdate> updates = new CopyOnWriteArrayList<>();

    cluster.kill9(follower);
    runSuccessfully("group", "create", "made-meanwhile");
    try (GroupWatch early =
        GroupWatch.builder()
            .endpoints(cluster.endpoints().get(follower))
            .group("made-meanwhile")
            .subscriber(updates::add)
            .open()) {
      cluster.start(follower);
      Await.until("the group", TIMEOUT, () -> early.latest().exists());
    }
    cluster.awaitServing(follower, TIMEOUT);

    assertThat(updates)
        .as("a restarting coordinator must not present its old state as current")
        .noneMatch(update -> update.isCurrent() && !update.snapshot().exists());
    Await.until("the follower to catch up", TIMEOUT, () -> hasGroup(follower, "made-meanwhile"));
    assertThat(revisionsLogged(follower))
        .as("replayed events must not be logged again")
        .isNotEmpty()
        .doesNotHaveDuplicates();
    assertThat(active.position() + standby.position()).isEqualTo(before);
  }

  @Test
  @Order(6)
  @Tag(Tier.SLOW)
  void aMemberStaysActiveWhenTheCoordinatorLeaderIsKilled() throws InterruptedException {
    int before = active.position() + standby.position();

    int leader = cluster.awaitLeader(TIMEOUT);
    cluster.kill9(leader);
    int successor = cluster.awaitLeader(TIMEOUT);
    long electedNanos = System.nanoTime();
    runSuccessfully("group", "create", "made-under-another-leader");
    cluster.start(leader);
    cluster.awaitServing();

    Await.until("a renewal", TIMEOUT, () -> hasRenewedSince(electedNanos, successor));
    assertThat(active.position() + standby.position()).isEqualTo(before);
    runSuccessfully("status");
  }

  private boolean hasRenewedSince(long nanos, int coordinator) {
    // Half of the time, because the age of a renewal does not count the pauses of the cluster.
    long millis = Duration.ofNanos(System.nanoTime() - nanos).toMillis() / 2;
    return cluster.localStatus(coordinator).stream()
        .flatMap(status -> status.getMembersList().stream())
        .anyMatch(m -> isReady(m, active.member()) && m.getRenewedMillisAgo() < millis);
  }

  @Test
  @Order(7)
  @Tag(Tier.SLOW)
  void aWatchMissesNoEventDuringTheWholeScenario() throws InterruptedException {
    Await.until(
        "the last group's event",
        TIMEOUT,
        () -> watched.stream().anyMatch(e -> e.getGroup().equals("made-under-another-leader")));

    List<Long> revisions = watched.stream().map(Event::getRevision).toList();
    assertThat(watched.get(0).getType()).isEqualTo("CLUSTER_FOUNDED");
    for (int i = 1; i < revisions.size(); i++) {
      assertThat(revisions.get(i)).isEqualTo(revisions.get(i - 1) + 1);
    }
    assertThat(register.violations()).isEmpty();
  }

  @Test
  @Order(8)
  void aGroupWatchTracksTheActiveMemberAndNeverGoesBackwards() throws InterruptedException {
    long epoch = active.active().orElseThrow().epoch();
    Await.until(
        "the router to see the active member",
        TIMEOUT,
        () -> router.ownerOf(0).filter(owner -> owner.epoch() == epoch).isPresent());

    assertThat(router.ownerOf("any key").orElseThrow().member()).isEqualTo(active.member());
    Await.until("a coordinator with a leader", TIMEOUT, router::isConnected);
    assertThat(snapshots)
        .first()
        .matches(snapshot -> !snapshot.exists(), "the group does not exist yet");
    assertThat(snapshots).extracting(GroupSnapshot::revision).isSorted().doesNotHaveDuplicates();
    assertThat(snapshots)
        .flatExtracting(snapshot -> snapshot.actives().values())
        .extracting(ActiveMember::epoch)
        .isSorted();
  }

  @Test
  @Order(9)
  @Tag(Tier.SLOW)
  void aDrainedMemberHoldsNoLeaseWhenTheCommandReturns() throws InterruptedException {
    awaitReady(standby);
    int position = active.position();

    runSuccessfully("drain", GROUP, active.member());

    assertThat(holders()).containsExactly(standby.member());
    active.await(Kind.PASSIVE, TIMEOUT, position);
    runSuccessfully("undrain", GROUP, active.member());
    swap();
  }

  @Test
  @Order(10)
  @Tag(Tier.SLOW)
  void aLocalStatusCheckWithoutAQuorumReportsNoLeader() throws InterruptedException {
    assertThat(baton("status", GROUP, "--local", "--check")).isLessThan(ExitCode.DOWN.number());

    cluster.kill9(0);
    cluster.kill9(1);
    Await.until(
        "the remaining coordinator to report no leader",
        TIMEOUT,
        () -> baton("status", GROUP, "--local", "--check") == ExitCode.NO_LEADER.number());

    cluster.start(0);
    cluster.start(1);
    cluster.awaitServing();
  }

  private List<String> holders() throws InterruptedException {
    return cluster.localStatus(cluster.awaitLeader(TIMEOUT)).orElseThrow().getGroupsList().stream()
        .filter(group -> group.getName().equals(GROUP))
        .flatMap(group -> group.getLeasesList().stream())
        .map(Lease::getMember)
        .toList();
  }

  private AgentProcess agent(String member) {
    return AgentProcess.start(
        AgentProcess.Plan.onLoopback(
            AgentArguments.withoutPeriodicWrites(
                cluster.endpoints(), GROUP, member, register.address(), LONG_TTL_MILLIS),
            cluster.directory()));
  }

  /** Returns the current grant, and makes its holder {@link #active}. */
  private Optional<AgentEvent> findHolder() {
    if (active.active().isEmpty()) {
      swap();
    }
    return active.active();
  }

  private void swap() {
    AgentProcess before = active;
    active = standby;
    standby = before;
  }

  /** Blocks until the cluster considers the member's current process a candidate. */
  private void awaitReady(AgentProcess member) throws InterruptedException {
    int leader = cluster.awaitLeader(TIMEOUT);
    Await.until(
        member.member() + " to be ready",
        TIMEOUT,
        () ->
            cluster
                .localStatus(leader)
                .map(s -> s.getMembersList().stream().anyMatch(m -> isReady(m, member.member())))
                .orElse(false));
  }

  private static boolean isReady(Member member, String id) {
    return member.getId().equals(id)
        && member.getPresence() == Presence.PRESENCE_PRESENT
        && member.getReadiness() == Readiness.READINESS_READY;
  }

  private boolean hasGroup(int coordinator, String group) {
    return cluster
        .localStatus(coordinator)
        .map(s -> s.getGroupsList().stream().anyMatch(g -> g.getName().equals(group)))
        .orElse(false);
  }

  /**
   * Returns the revision of every event in a coordinator's log file, across all of its restarts.
   */
  private List<String> revisionsLogged(int coordinator) {
    Pattern event = Pattern.compile("event=\\S+ rev=(\\d+)");
    try (Stream<String> lines = Files.lines(cluster.log(coordinator))) {
      return lines.map(event::matcher).filter(Matcher::find).map(line -> line.group(1)).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String endpoints() {
    return String.join(",", cluster.endpoints());
  }

  /** Runs a command with a timeout that a slow disk does not reach, and expects exit code 0. */
  private void runSuccessfully(String... arguments) {
    Stream<String> timeout = Stream.of("--timeout", TIMEOUT.toSeconds() + "s");
    assertThat(baton(Stream.concat(Stream.of(arguments), timeout).toArray(String[]::new))).isZero();
  }

  /** Runs the CLI in this process and returns its exit code. */
  private int baton(String... arguments) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
    ProcessStreams shell =
        new ProcessStreams(
            out,
            out,
            InputStream.nullInputStream(),
            false,
            Map.of("BATON_ENDPOINTS", endpoints(), "USER", "test", "HOSTNAME", "here"));
    int status = new Main(shell).run(arguments);
    if (status != 0) {
      System.err.println(output.toString(StandardCharsets.UTF_8));
    }
    return status;
  }
}
