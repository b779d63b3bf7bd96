package io.baton.coordinator.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HistoryRetention;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which events the history keeps, and for how long. */
final class HistoryTest {
  private StateFixture cluster = new StateFixture();

  @Test
  void eachEventCarriesItsRoundsTimeAndItsActor() {
    Actor alice = new Actor("alice", "a new service");
    Command create = new GroupCommand.CreateGroup("orders", GroupSpec.DEFAULT);
    cluster.round(List.of(), new CommandRequest(null, alice, create));

    HistoryEvent event = cluster.events().get(0);
    assertThat(event.actor()).isEqualTo(alice);
    assertThat(event.atMillis()).isEqualTo(cluster.last().round().atMillis());
    assertThat(event.revision()).isEqualTo(1);
  }

  @Test
  void theLast10000EventsAreKept() {
    openSessions(StateLimits.EVENTS_KEPT);
    assertThat(cluster.state().cluster().compactedRevision()).isZero();

    openSessions(1);
    assertThat(cluster.state().cluster().compactedRevision()).isEqualTo(1);
    assertThat(cluster.last().touched()).containsKey(ClusterInfo.KEY);

    openSessions(41);
    assertThat(cluster.state().cluster().compactedRevision()).isEqualTo(42);
  }

  @Test
  void anEmptyRoundDoesNotAdvanceTheCompactedRevision() {
    openSessions(StateLimits.EVENTS_KEPT + 7);
    cluster.round(List.of());

    assertThat(cluster.state().cluster().compactedRevision()).isEqualTo(7);
    assertThat(cluster.last().touched()).isEmpty();
  }

  private void openSessions(int times) {
    CommandRequest[] requests = new CommandRequest[times];
    java.util.Arrays.fill(requests, CommandRequest.of(TestCommands.openSession("agent")));
    cluster.round(List.of(), requests);
  }

  // ------------------------------------------------------------------ retained history

  @Test
  void retainedEventsSurviveCompaction() {
    cluster.create("orders");
    cluster.accept(new OperatorCommand.Pause("orders", 0));
    openSessions(StateLimits.EVENTS_KEPT);

    HistoryRetention orders = retention();
    assertThat(orders.pages()).hasSize(1);
    assertThat(orders.oldest().events()).isEqualTo(2);
    assertThat(cluster.state().cluster().compactedRevision())
        .isGreaterThan(orders.oldest().revision());
    assertThat(cluster.last().lasting()).isEmpty();
  }

  @Test
  void theEvidenceOfHungWorkIsRetainedAlthoughNothingIsRevoked() {
    cluster.create("orders");
    cluster.member("orders", "a", "a-1", "");
    assertThat(report(MemberReadiness.READY, "stalled: Socket.read")).isEmpty();
    assertThat(report(MemberReadiness.UNHEALTHY, "check-failed: db")).isEmpty();
    assertThat(report(MemberReadiness.UNHEALTHY, "stalled: Socket.read"))
        .containsExactly("stalled: Socket.read");
    assertThat(report(MemberReadiness.READY, "stuck: Job.run")).containsExactly("stuck: Job.run");
  }

  @Test
  void aLogOfLevel5ReplaysWithoutTheEvidenceOfHungWork() {
    cluster = new StateFixture(FeatureLevel.FIFTH);
    cluster.create("orders");
    cluster.member("orders", "a", "a-1", "");

    assertThat(report(MemberReadiness.UNHEALTHY, "stuck: Worker.run")).isEmpty();
  }

  /** Reports a readiness, and returns the details that the retained history gains. */
  private List<String> report(MemberReadiness readiness, String detail) {
    Member member = cluster.member("orders", "a");
    cluster.accept(
        new AgentCommand.SetReadiness(
            member.session(), "orders", member.joinRevision(), readiness, detail, null));
    return cluster.last().lasting().stream().map(event -> event.details().get("detail")).toList();
  }

  @Test
  void theInitialGrantsOfAShardedGroupAreNotRetained() {
    cluster.create("shards", GroupSpec.of(GroupMode.SHARDED, 64));
    cluster.member("shards", "a", "a-1", "");
    cluster.accept(
        new LeaderCommand.WaitOver(
            "shards",
            PendingDelay.Kind.GATHER,
            0,
            cluster.event(HistoryEvent.Type.MEMBER_JOINED).revision()));

    assertThat(cluster.events()).hasSize(65);
    assertThat(cluster.last().lasting()).isEmpty();
  }

  @Test
  void onlyTheFirstGrantOfAShardedFailoverIsRetained() {
    long dead = shards(64, "a", "b").get(0);
    cluster.accept(cluster.expiry(dead, "shards"));

    assertThat(cluster.types()).filteredOn(HistoryEvent.Type.LEASE_GRANTED::equals).hasSize(32);
    assertThat(cluster.last().lasting())
        .extracting(HistoryEvent::type)
        .containsExactly(HistoryEvent.Type.MEMBER_GONE, HistoryEvent.Type.LEASE_GRANTED);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void aRollingRestartOf1024SlotsMovesNoneAndLeavesOthersHistoryAlone() {
    cluster.create("orders");
    cluster.accept(new OperatorCommand.Pause("orders", 0));
    HistoryRetention before = retention();
    List<Long> sessions = shards(1_024, "a", "b", "c");
    Map<Integer, String> holders = holders();

    for (int round = 1; round <= 3; round++) {
      for (int i = 0; i < sessions.size(); i++) {
        String member = List.of("a", "b", "c").get(i);
        sessions.set(i, restart(sessions.get(i), member, member + "-" + (round + 1)));
      }
    }

    assertThat(holders()).isEqualTo(holders);
    assertThat(cluster.state().cluster().compactedRevision())
        .isGreaterThan(before.oldest().revision());
    assertThat(retention()).isEqualTo(before);
    HistoryRetention shards =
        Objects.requireNonNull(cluster.state().historyRetentions().get("shards"));
    assertThat(shards.pages())
        .extracting(HistoryRetention.Page::lane)
        .hasSize(2)
        .doesNotHaveDuplicates();
  }

  /** Creates a sharded group in which all slots are active, and returns its members' sessions. */
  private List<Long> shards(int slots, String... members) {
    cluster.create("shards", GroupSpec.of(GroupMode.SHARDED, slots));
    List<Long> sessions = new ArrayList<>();
    for (String member : members) {
      sessions.add(cluster.member("shards", member, member + "-1", ""));
    }
    PendingDelay gather =
        Objects.requireNonNull(
            cluster.state().pendingDelay(PendingDelay.keyOf("shards", PendingDelay.Kind.GATHER, 0)),
            "gathers");
    cluster.accept(
        new LeaderCommand.WaitOver("shards", PendingDelay.Kind.GATHER, 0, gather.revision()));
    sessions.forEach(session -> applyInOneRound(leases(session).map(StateFixture::started)));
    return sessions;
  }

  /** Restarts a member as an agent does that announces its return, and returns the new session. */
  private long restart(long session, String member, String incarnation) {
    long joined = cluster.membership(session, "shards").joinRevision();
    cluster.accept(new AgentCommand.Returns(session, "shards", joined));
    cluster.ready(session, "shards", MemberReadiness.SYNCING);
    applyInOneRound(leases(session).map(lease -> StateFixture.lapsed(lease, ChangeCause.LEFT)));
    applyInOneRound(leases(session).map(StateFixture::stopped));
    cluster.accept(new AgentCommand.Leave(session, "shards", joined));
    long next = cluster.member("shards", member, incarnation, "");
    applyInOneRound(leases(next).map(StateFixture::started));
    return next;
  }

  private void applyInOneRound(Stream<? extends Command> commands) {
    CommandRequest[] requests = commands.map(CommandRequest::of).toArray(CommandRequest[]::new);
    assertThat(cluster.round(List.of(), requests).outcomes())
        .isNotEmpty()
        .allMatch(Outcome.Applied.class::isInstance);
  }

  private Stream<Lease> leases(long session) {
    return cluster.group("shards").slots().values().stream()
        .map(Slot::lease)
        .filter(lease -> lease != null && lease.session() == session);
  }

  private Map<Integer, String> holders() {
    Map<Integer, String> holders = new TreeMap<>();
    for (Slot slot : cluster.group("shards").slots().values()) {
      holders.put(slot.index(), cluster.lease("shards", slot.index()).member());
    }
    return holders;
  }

  @Test
  @Tag(Tier.SLOW)
  void onlyRecentlyRemovedGroupsKeepTheirHistory() {
    cluster.create("long-lived");
    for (int i = 0; i < StateLimits.REMOVED_GROUPS_KEPT + 2; i++) {
      cluster.create("branch-" + i);
      cluster.accept(new GroupCommand.DeleteGroup("branch-" + i, 0));
    }

    assertThat(cluster.state().historyRetentions())
        .hasSize(StateLimits.REMOVED_GROUPS_KEPT + 1)
        .doesNotContainKeys("branch-0", "branch-1")
        .containsKey("branch-2");

    cluster.accept(new GroupCommand.DeleteGroup("long-lived", 0));
    assertThat(cluster.state().historyRetentions())
        .containsKey("long-lived")
        .doesNotContainKey("branch-2");
  }

  @Test
  @Tag(Tier.SLOW)
  void aGroupsOldestPageIsDiscardedAtThePageLimit() {
    cluster.create("orders");
    for (int i = 0; i < StateLimits.PAGES_KEPT * StateLimits.EVENTS_PER_PAGE / 2; i++) {
      cluster.accept(new OperatorCommand.Pause("orders", 0));
      cluster.accept(new OperatorCommand.Resume("orders"));
    }

    HistoryRetention orders = retention();
    assertThat(orders.pages()).hasSize(StateLimits.PAGES_KEPT);
    assertThat(orders.oldest().revision()).isGreaterThan(StateLimits.EVENTS_PER_PAGE);
  }

  @Test
  void theLeaderCanDiscardOnlyTheOldestPage() {
    cluster.create("orders");
    long page = retention().oldest().revision();

    assertThat(cluster.send(new LeaderCommand.Forget("orders", page - 1)))
        .isInstanceOf(Outcome.Rejected.class);
    cluster.accept(new LeaderCommand.Forget("orders", page));

    assertThat(cluster.state().historyRetentions()).doesNotContainKey("orders");
    assertThat(cluster.last().touched())
        .containsEntry(HistoryRetention.keyOf("orders"), Optional.empty());
  }

  @Test
  void aNewClustersRevisionsBeginAboveThoseOfAnEarlierOne() {
    long now = 1_766_000_000_000L;
    cluster.accept(new ClusterCommand.Found("c", 60_000, 5_000, List.of(), now));
    assertThat(cluster.event(HistoryEvent.Type.CLUSTER_FOUNDED).revision()).isEqualTo(now);

    openSessions(StateLimits.EVENTS_KEPT - 1);
    assertThat(cluster.state().cluster().compactedRevision()).isZero();
    openSessions(1);
    assertThat(cluster.state().cluster().compactedRevision()).isEqualTo(now);
  }

  private HistoryRetention retention() {
    return Objects.requireNonNull(cluster.state().historyRetentions().get("orders"));
  }
}
