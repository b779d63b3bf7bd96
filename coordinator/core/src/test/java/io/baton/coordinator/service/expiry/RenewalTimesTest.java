package io.baton.coordinator.service.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.JoinBuilder;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Tests that each coordinator records the local time at which it applied a renewal, a revocation or
 * a TTL reduction (protocol rule 5).
 */
final class RenewalTimesTest {
  private final RenewalTimes renewalTimes = new RenewalTimes();
  private final ClusterState state = ClusterState.empty();
  private long sequence;

  private Outcome apply(long leaseNanos, Command command) {
    return apply(leaseNanos, List.of(), List.of(CommandRequest.of(command))).outcomes().get(0);
  }

  private void renew(long leaseNanos, long session) {
    apply(leaseNanos, List.of(new Renewal(session, 1)), List.of());
  }

  private RoundResult apply(
      long leaseNanos, List<Renewal> renewals, List<CommandRequest> requests) {
    RoundId id = new RoundId(new UUID(0, 1), ++sequence);
    RoundResult result = StateMachine.apply(state, TestCommands.round(id, 0, renewals, requests));
    renewalTimes.observe(1, result, state, leaseNanos);
    return result;
  }

  private long open(long leaseNanos) {
    apply(leaseNanos, TestCommands.openSession("agent"));
    return state.revision();
  }

  private void join(long leaseNanos, long session, String member) {
    apply(leaseNanos, JoinBuilder.of(session, "g", member).as(member).at("").build());
  }

  private void createGroup() {
    apply(0, new GroupCommand.CreateGroup("g", GroupSpec.DEFAULT));
  }

  private void setTtl(long leaseNanos, long millis) {
    apply(
        leaseNanos, new GroupCommand.UpdateGroup("g", GroupSpec.DEFAULT.withTtlMillis(millis), 0));
  }

  private long specRevision() {
    return Objects.requireNonNull(state.group("g")).info().specRevision();
  }

  private long renewedAt(long session) {
    return Objects.requireNonNull(renewalTimes.renewed(session), "no renewal is recorded").atNanos;
  }

  private List<Long> sessionsByLastRenewal() {
    List<Long> sessions = new ArrayList<>();
    renewalTimes.oldestRenewalsFirst().forEachRemaining(n -> sessions.add(n.session));
    return sessions;
  }

  /** Reports the holder's lease as lapsed, which revokes it, and returns its epoch. */
  private long revoke(long leaseNanos, long session) {
    Lease lease = Objects.requireNonNull(Objects.requireNonNull(state.group("g")).lease(0));
    apply(
        leaseNanos,
        new AgentCommand.Lapsed(
            session,
            "g",
            0,
            lease.epoch(),
            io.baton.coordinator.state.model.ChangeCause.LAPSED,
            ""));
    return lease.epoch();
  }

  @Test
  void rule5_aRenewalIsRecordedWithItsNumberWhenItIsApplied() {
    long session = open(10);
    assertThat(renewedAt(session)).isEqualTo(10);
    renew(20, session);
    assertThat(renewedAt(session)).isEqualTo(20);
    assertThat(Objects.requireNonNull(renewalTimes.renewed(session)).renewalNumber).isEqualTo(1);
  }

  @Test
  void rule5_aJoinCountsAsARenewal() {
    createGroup();
    long session = open(10);
    join(30, session, "m");
    assertThat(renewedAt(session)).isEqualTo(30);
    assertThat(Objects.requireNonNull(renewalTimes.renewed(session)).renewalNumber).isEqualTo(1);
  }

  @Test
  void rule5_aJoinThatIsRefusedDoesNotCount() {
    long session = open(10);
    join(30, session, "m");
    assertThat(renewedAt(session)).isEqualTo(10);
  }

  @Test
  void rule5_theOldestRenewalComesFirst() {
    long first = open(1);
    long second = open(2);
    renew(3, first);
    assertThat(sessionsByLastRenewal()).containsExactly(second, first);
  }

  @Test
  void rule5_aSessionThatEndedIsForgotten() {
    long session = open(1);
    apply(2, new AgentCommand.CloseSession(session));
    assertThat(renewalTimes.renewed(session)).isNull();
    renew(3, session);
    assertThat(renewalTimes.renewed(session))
        .as("a renewal of an ended session is ignored")
        .isNull();
  }

  @Test
  void rule5_afterARestartTheRenewalTimeIsWhenTheStateWasLoaded() {
    long session = open(1);
    renew(2, session);
    RenewalTimes restarted = new RenewalTimes();
    restarted.adopt(state, 500);
    assertThat(Objects.requireNonNull(restarted.renewed(session)).atNanos).isEqualTo(500);
    assertThat(Objects.requireNonNull(restarted.renewed(session)).renewalNumber).isEqualTo(1);
  }

  @Test
  void rule5_aRenewalTimeSurvivesAnInstalledSnapshotIfItsNumberIsUnchanged() {
    long silent = open(1);
    long renewedSince = open(2);
    long ended = open(3);
    StateMachine.apply(
        state,
        TestCommands.round(
            new RoundId(new UUID(0, 2), 1),
            0,
            List.of(new Renewal(renewedSince, 1)),
            List.of(CommandRequest.of(new AgentCommand.CloseSession(ended)))));
    renewalTimes.adopt(state, 900);
    assertThat(renewedAt(silent)).isEqualTo(1);
    assertThat(renewedAt(renewedSince)).isEqualTo(900);
    assertThat(renewalTimes.renewed(ended)).isNull();
    assertThat(sessionsByLastRenewal()).containsExactly(silent, renewedSince);
  }

  @Test
  void rule5_aRevocationIsTrackedUntilItsLeaseEnds() {
    createGroup();
    long session = open(1);
    join(2, session, "m");
    long epoch = revoke(7, session);
    assertThat(renewalTimes.revocations())
        .containsExactly(new RenewalTimes.Revocation("g", 0, epoch, 1, 7));
    apply(9, new AgentCommand.Stopped(session, "g", 0, epoch, null));
    assertThat(renewalTimes.revocations()).isEmpty();
  }

  @Test
  void rule5_aRevocationTimeSurvivesAnInstalledSnapshotButNotARestart() {
    createGroup();
    long session = open(1);
    join(2, session, "m");
    long epoch = revoke(7, session);
    renewalTimes.adopt(state, 900);
    assertThat(renewalTimes.revocations())
        .containsExactly(new RenewalTimes.Revocation("g", 0, epoch, 1, 7));
    RenewalTimes restarted = new RenewalTimes();
    restarted.adopt(state, 900);
    assertThat(restarted.revocations())
        .containsExactly(new RenewalTimes.Revocation("g", 0, epoch, RenewalTimes.IN_SNAPSHOT, 900));
  }

  @Test
  void rule5_eachTtlReductionIsTrackedSeparatelyUntilItSettles() {
    createGroup();
    setTtl(5, 4_000);
    long first = specRevision();
    setTtl(8, 3_000);
    long second = specRevision();
    assertThat(renewalTimes.hold("g", first, -1)).isEqualTo(5);
    assertThat(renewalTimes.hold("g", second, -1)).isEqualTo(8);
    apply(9, new LeaderCommand.Settle("g", first));
    assertThat(renewalTimes.hold("g", first, -1)).isEqualTo(-1);
    assertThat(renewalTimes.hasPendingTtlReduction()).isTrue();
    apply(9, new LeaderCommand.Settle("g", second));
    assertThat(renewalTimes.hasPendingTtlReduction()).isFalse();
  }

  @Test
  void rule5_aTtlIncreaseIsNotTracked() {
    createGroup();
    setTtl(5, 9_000);
    assertThat(renewalTimes.hasPendingTtlReduction()).isFalse();
  }

  @Test
  void rule5_aTtlReductionTimeSurvivesAnInstalledSnapshotButNotARestart() {
    createGroup();
    setTtl(5, 4_000);
    renewalTimes.adopt(state, 900);
    assertThat(renewalTimes.hold("g", specRevision(), -1)).isEqualTo(5);
    RenewalTimes restarted = new RenewalTimes();
    restarted.adopt(state, 900);
    assertThat(restarted.hold("g", specRevision(), -1)).isEqualTo(900);
  }

  @Test
  void rule5_deletingAGroupDiscardsItsTtlReductions() {
    createGroup();
    setTtl(5, 4_000);
    apply(6, new GroupCommand.DeleteGroup("g", 0));
    assertThat(renewalTimes.hasPendingTtlReduction()).isFalse();
  }
}
