package io.baton.coordinator.state;

import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_ENDED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_GRANTED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_REVOKED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_STARTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.MembershipRef;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lease;
import org.junit.jupiter.api.Test;

/**
 * Tests how a lease starts, is revoked and ends. An agent may repeat its reports (protocol rule
 * 14), a revoked lease moves only after a stop or a forced release (rule 16), and a free slot is
 * granted in the same round (rule 17).
 */
final class LeasesTest {
  private final StateFixture cluster = StateFixture.withGroup();
  private final long session = cluster.member("db-1");
  private final Lease lease = cluster.lease("orders");

  @Test
  void aFreeSlotIsGrantedInTheRoundOfTheJoin() {
    assertThat(cluster.events().get(cluster.events().size() - 1).type()).isEqualTo(LEASE_GRANTED);
    assertThat(cluster.event(LEASE_GRANTED).cause()).isEqualTo(ChangeCause.FREE_SLOT);
    assertThat(cluster.event(LEASE_GRANTED).session()).isEqualTo(session);
    assertThat(lease.joinRevision()).isEqualTo(cluster.member("orders", "db-1").joinRevision());
    assertThat(cluster.last().views()).containsExactly("orders");
  }

  @Test
  void startedIsRecordedOnce() {
    cluster.accept(StateFixture.started(lease));
    assertThat(cluster.types()).containsExactly(LEASE_STARTED);
    assertThat(cluster.lease("orders").started()).isTrue();

    cluster.accept(StateFixture.started(lease));
    assertThat(cluster.events()).isEmpty();
  }

  @Test
  void startedAfterARevocationChangesNothing() {
    cluster.accept(StateFixture.lapsed(lease, ChangeCause.LAPSED));

    cluster.accept(StateFixture.started(lease));

    assertThat(cluster.events()).isEmpty();
  }

  @Test
  void stoppedMustMatchExactly() {
    long s = lease.session();
    long e = lease.epoch();
    cluster.create("mail");

    cluster.assertRejected(
        Code.NOT_FOUND, "epoch", new AgentCommand.Stopped(s + 1, "orders", 0, e, null));
    cluster.assertRejected(
        Code.NOT_FOUND, "epoch", new AgentCommand.Stopped(s, "mail", 0, e, null));
    cluster.assertRejected(
        Code.NOT_FOUND, "epoch", new AgentCommand.Stopped(s, "nowhere", 0, e, null));
    cluster.assertRejected(
        Code.NOT_FOUND, "epoch", new AgentCommand.Stopped(s, "orders", 1, e, null));
    cluster.assertRejected(
        Code.NOT_FOUND, "epoch", new AgentCommand.Stopped(s, "orders", 0, e - 1, null));
    cluster.assertRejected(
        Code.NOT_FOUND, "epoch", new AgentCommand.Stopped(s, "orders", 0, e + 1, null));
    cluster.accept(new AgentCommand.Stopped(s, "orders", 0, e, null));
  }

  @Test
  void startedAndLapsedMustMatchExactly() {
    long s = lease.session();
    long e = lease.epoch();

    cluster.assertRejected(
        Code.NOT_FOUND, "epoch", new AgentCommand.Started(s, "orders", 0, e + 1, false));
    cluster.assertRejected(
        Code.NOT_FOUND, "epoch", new AgentCommand.Started(s + 1, "orders", 0, e, false));
    cluster.assertRejected(
        Code.NOT_FOUND,
        "epoch",
        new AgentCommand.Lapsed(s, "orders", 0, e + 1, ChangeCause.LAPSED, ""));
    cluster.assertRejected(
        Code.NOT_FOUND,
        "epoch",
        new AgentCommand.Lapsed(s + 1, "orders", 0, e, ChangeCause.LAPSED, ""));
  }

  @Test
  void aStopReportForAnEndedLeaseIsRejectedSoThatTheAgentStopsResendingIt() {
    cluster.accept(StateFixture.stopped(lease));

    cluster.assertRejected(Code.NOT_FOUND, "epoch", StateFixture.stopped(lease));
  }

  @Test
  void aLapseRevokesTheLeaseAndDoesNotFreeIt() {
    cluster.member("db-2");

    cluster.accept(StateFixture.lapsed(lease, ChangeCause.PROMOTION_FAILED));

    assertThat(cluster.types()).containsExactly(LEASE_REVOKED);
    assertThat(cluster.event(LEASE_REVOKED).cause()).isEqualTo(ChangeCause.PROMOTION_FAILED);
    assertThat(cluster.event(LEASE_REVOKED).details()).containsEntry("detail", "disk on fire");
    assertThat(cluster.holder("orders")).isEqualTo("db-1");
    assertThat(cluster.last().orders()).containsExactly(new MembershipRef(session, "orders"));
  }

  @Test
  void aRepeatedLapseChangesNothing() {
    cluster.accept(StateFixture.lapsed(lease, ChangeCause.LAPSED));
    Lease revoked = cluster.lease("orders");

    cluster.accept(StateFixture.lapsed(lease, ChangeCause.PROMOTION_FAILED));

    assertThat(cluster.events()).isEmpty();
    assertThat(cluster.lease("orders")).isEqualTo(revoked);
  }

  @Test
  void afterALapseTheNextCandidateGetsTheSlotAndTheFailedOneComesLast() {
    cluster.member("db-2");
    cluster.accept(StateFixture.lapsed(lease, ChangeCause.PROMOTION_FAILED));

    cluster.accept(StateFixture.stopped(lease));

    assertThat(cluster.types()).containsExactly(LEASE_ENDED, LEASE_GRANTED);
    assertThat(cluster.event(LEASE_ENDED).cause()).isEqualTo(ChangeCause.STOPPED);
    assertThat(cluster.event(LEASE_GRANTED).cause()).isEqualTo(ChangeCause.PROMOTION_FAILED);
    assertThat(cluster.holder("orders")).isEqualTo("db-2");
  }

  @Test
  void theOnlyCandidateGetsItsSlotAgainUnderANewEpoch() {
    cluster.accept(StateFixture.lapsed(lease, ChangeCause.LAPSED));
    cluster.accept(StateFixture.stopped(lease));

    assertThat(cluster.holder("orders")).isEqualTo("db-1");
    assertThat(cluster.lease("orders").epoch()).isGreaterThan(lease.epoch());
    assertThat(cluster.lease("orders").started()).isFalse();
    assertThat(cluster.lease("orders").isRevoked()).isFalse();
  }

  @Test
  void aForcedMoveEndsARevokedLease() {
    cluster.member("db-2");
    cluster.accept(StateFixture.lapsed(lease, ChangeCause.LAPSED));

    cluster.accept(cluster.force(cluster.lease("orders")));

    assertThat(cluster.types()).containsExactly(LEASE_ENDED, LEASE_GRANTED);
    assertThat(cluster.event(LEASE_ENDED).cause()).isEqualTo(ChangeCause.FORCED);
    assertThat(cluster.holder("orders")).isEqualTo("db-2");
  }

  @Test
  void aForcedMoveMustMatchTheEpochAndTheRevocation() {
    cluster.assertRejected(Code.CONFLICT, "", cluster.force(lease));
    cluster.accept(StateFixture.lapsed(lease, ChangeCause.LAPSED));
    LeaderCommand.ForceFree valid = cluster.force(cluster.lease("orders"));

    cluster.assertRejected(Code.CONFLICT, "", forced("orders", 0, valid.epoch() + 1, valid));
    cluster.assertRejected(Code.CONFLICT, "", forced("orders", 1, valid.epoch(), valid));
    cluster.assertRejected(Code.CONFLICT, "", forced("nowhere", 0, valid.epoch(), valid));
    cluster.assertRejected(
        Code.CONFLICT,
        "",
        new LeaderCommand.ForceFree(
            "orders", 0, valid.epoch(), valid.revokedRevision() + 1, valid.specRevision()));
    cluster.accept(valid);
    cluster.assertRejected(Code.CONFLICT, "", valid);
  }

  private static LeaderCommand.ForceFree forced(
      String group, int slot, long epoch, LeaderCommand.ForceFree template) {
    return new LeaderCommand.ForceFree(
        group, slot, epoch, template.revokedRevision(), template.specRevision());
  }

  @Test
  void aForcedMoveIsVoidAfterAChangeOfSpec() {
    cluster.accept(StateFixture.lapsed(lease, ChangeCause.LAPSED));
    LeaderCommand.ForceFree force = cluster.force(cluster.lease("orders"));
    cluster.changeTtl("orders", 9_000);

    cluster.assertRejected(Code.CONFLICT, "", force);
    cluster.accept(cluster.force(cluster.lease("orders")));
  }
}
