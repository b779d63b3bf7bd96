package io.baton.coordinator.service.extension;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.expiry.LeaseTiming;
import io.baton.coordinator.service.expiry.RenewalTimes;
import io.baton.coordinator.state.JoinBuilder;
import io.baton.coordinator.state.ScenarioWords;
import io.baton.coordinator.state.SpecWords;
import io.baton.coordinator.state.StateFixture;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.LeaseClaim;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.PeerList;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests the leader n1 with a real state. Its two peers vote as the test says, or fail the call. */
class VotedExtensionsTest implements VoterPort {
  private static final Voters VOTERS = new Voters(List.of("n1", "n2", "n3"));

  private long nowNanos;
  private long index = 10;
  private final Map<String, Boolean> votes = new HashMap<>();
  private final List<String> warnings = new ArrayList<>();
  private final StateFixture cluster = new StateFixture();
  private final RenewalTimes times = new RenewalTimes();
  private final ExtensionVoter voter = new ExtensionVoter(this, () -> nowNanos);
  private final VotedExtensions extensions = new VotedExtensions(voter, warnings::add);
  private final long holder;
  private final long standby;

  VotedExtensionsTest() {
    cluster.accept(new ClusterCommand.Found("c", 60_000, 5_000, List.of()));
    cluster.create("orders");
    holder = cluster.member("a");
    standby = cluster.member("b");
    times.adopt(cluster.state(), 0);
    voter.start(0);
    voter.onVotersApplied(1, VOTERS);
    extensions.loaded(cluster.state(), index);
    extensions.applied(cluster.state(), index, null);
    nowNanos = TimeUnit.SECONDS.toNanos(10);
  }

  @Test
  void aFailoverThatWaitsNamesTheVotersThatRefuseAndThoseThatAreSilent() {
    votes.put("n2", false);

    assertThat(expires(holder, 900)).isFalse();
    assertThat(extensions.waitingFailovers()).isEmpty();
    assertThat(warnings).isEmpty();

    assertThat(expires(holder, 5_000)).isFalse();
    assertThat(extensions.waitingFailovers())
        .containsExactly(new WaitingFailover("orders", "a", 5_900, List.of("n2"), List.of("n3")));
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("group=orders member=a", "refusing=[n2] silent=[n3]");

    votes.put("n3", true);
    assertThat(expires(holder, 200)).isTrue();
    assertThat(extensions.waitingFailovers()).isEmpty();
  }

  @Test
  void anOrdinaryFailoverIsNotReportedEvenIfOneVoterIsDown() {
    votes.put("n2", true);
    assertThat(expires(holder, 5_000)).isTrue();
    assertThat(extensions.waitingFailovers()).isEmpty();
    assertThat(warnings).isEmpty();
  }

  @Test
  void theExpiryOfAStandbyIsNoFailover() {
    assertThat(expires(standby, 5_000)).isFalse();
    assertThat(extensions.waitingFailovers()).isEmpty();
    assertThat(warnings).isEmpty();
  }

  @Test
  void afterAChangeOfTheVotersAFailoverWaitsForNobody() {
    assertThat(expires(holder, 2_000)).isFalse();
    voter.onVotersApplied(11, Voters.CHANGING);
    voter.onVotersApplied(12, VOTERS);
    assertThat(expires(holder, 1_000)).isFalse();
    assertThat(extensions.waitingFailovers())
        .containsExactly(new WaitingFailover("orders", "a", 3_000, List.of(), List.of()));
  }

  @Test
  void aClusterThatKnowsOfItsRollbackExtendsNoUnknownSession() {
    assertThat(extendsSession(999, "stranger")).isTrue();

    apply(new ClusterCommand.Witness(1_000, List.of("orders")));
    apply(new ClusterCommand.SkipRevisions(1));
    assertThat(extendsSession(999, "stranger")).isFalse();
    assertThat(extendsSession(holder, "agent-a-1")).isTrue();

    apply(new OperatorCommand.Acknowledge("orders"));
    assertThat(extendsSession(999, "stranger")).isTrue();
  }

  @Test
  void aSnapshotAlsoShowsTheRollback() {
    cluster.accept(new ClusterCommand.Witness(1_000, List.of("*")));
    extensions.loaded(cluster.state(), ++index);
    assertThat(extendsSession(999, "stranger")).isFalse();
  }

  @Test
  void theRevocationOfAResumedLeaseEndsTheExtensionsOfItsNewSession() {
    ScenarioWords words = new ScenarioWords("create held on-loss=hold-if-peers-agree set.GATHER=0");
    apply(new GroupCommand.CreateGroup("held", SpecWords.spec(words, GroupSpec.DEFAULT)));
    apply(joinWithPeerPort("x"));
    Lease lease = cluster.lease("held");
    apply(StateFixture.started(lease));
    apply(joinWithPeerPort("y"));
    PeerList peers = cluster.state().agreement("held").offered();
    apply(
        new AgentCommand.AcknowledgePeers(
            lease.session(), "held", lease.epoch(), peers.revision()));
    apply(cluster.expiry(lease.session(), "held"));
    AgentCommand.Join join = joinWithPeerPort("x");
    apply(new AgentCommand.ClaimLease(join, new LeaseClaim(lease.epoch(), peers.peers(), 0, null)));
    var request =
        new VoterRequest.Extension(
            "c", join.session(), "x", index, VOTERS.fingerprint(), 5_000, 60_000, false, null);
    assertThat(voter.respond(List.of(request)).get(0)).isTrue();

    apply(new OperatorCommand.Switchover("held", 0, "", "y", 0));

    assertThat(voter.respond(List.of(request)).get(0)).isFalse();
  }

  private AgentCommand.Join joinWithPeerPort(String member) {
    apply(TestCommands.openSession(member));
    return JoinBuilder.of(cluster.state().revision(), "held", member)
        .on(new MemberLocation("", "", 1, member + ":1"))
        .build();
  }

  private void apply(Command command) {
    cluster.accept(command);
    extensions.applied(cluster.state(), ++index, cluster.last());
  }

  private boolean extendsSession(long session, String agent) {
    var request =
        new VoterRequest.Extension(
            "c", session, agent, 5_000, VOTERS.fingerprint(), 5_000, 60_000, false, null);
    return voter.respond(List.of(request)).get(0);
  }

  /** Scans every 100 ms for at most that long, and returns whether the expiry has passed. */
  private boolean expires(long session, long millis) {
    List<Command> due = List.of(cluster.expiry(session, "orders"));
    for (long passed = 0; ; passed += 100) {
      var deadlines =
          new AssumedDeadlines(cluster.state(), times, new LeaseTiming(10), nowNanos, 10);
      boolean passes = !extensions.passBarrier(due, deadlines, () -> {}).isEmpty();
      if (passes || passed >= millis) {
        return passes;
      }
      nowNanos += TimeUnit.MILLISECONDS.toNanos(100);
    }
  }

  @Override
  public String self() {
    return "n1";
  }

  @Override
  public Voters latest() {
    return VOTERS;
  }

  @Override
  public long flushedIndex() {
    return index;
  }

  @Override
  public void send(String to, List<? extends VoterRequest> requests, Consumer<BitSet> onResponse) {
    BitSet agreed = new BitSet();
    agreed.set(0, requests.size(), votes.getOrDefault(to, false));
    onResponse.accept(votes.containsKey(to) ? agreed : null);
  }

  @Override
  public void runOnCore(Runnable task) {
    task.run();
  }
}
