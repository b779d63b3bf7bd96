package io.baton.coordinator.state;

import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_ENDED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_GRANTED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_REVOKED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.MEMBER_GONE;
import static io.baton.coordinator.state.model.HistoryEvent.Type.MEMBER_JOINED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.SESSION_ENDED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.SESSION_SUPERSEDED;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.MembershipRef;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.MemberReadiness;
import org.junit.jupiter.api.Test;

/**
 * Tests a member that rejoins as a new incarnation. It replaces its predecessor only with proof of
 * death or after a takeover (protocol rule 18).
 */
final class RestartsTest {
  private final StateFixture cluster = StateFixture.withGroup();
  private final long old = cluster.member("orders", "db-1", "i-1", "dir-1");
  private final Lease lease = cluster.lease("orders");
  private final long restarted = cluster.open("agent-i-2");

  // ------------------------------------------------------------------ proof of death

  @Test
  void proofOfDeathFreesTheOldIncarnationsLeaseAtOnce() {
    cluster.accept(rejoin().declaringDead("i-0", "i-1").build());

    assertThat(cluster.types())
        .containsExactly(LEASE_ENDED, MEMBER_GONE, SESSION_ENDED, MEMBER_JOINED, LEASE_GRANTED);
    assertThat(cluster.event(LEASE_ENDED).cause()).isEqualTo(ChangeCause.PROVEN_DEAD);
    assertThat(cluster.event(SESSION_ENDED).cause()).isEqualTo(ChangeCause.PROVEN_DEAD);
    assertThat(cluster.lease("orders").session()).isEqualTo(restarted);
    assertThat(cluster.lease("orders").epoch()).isGreaterThan(lease.epoch());
    assertThat(cluster.renew(old)).isZero();
  }

  @Test
  void afterProofOfDeathTheJoinRevisionIsThatOfTheJoinEvent() {
    long joined = cluster.join(rejoin().declaringDead("i-1"));

    assertThat(joined).isEqualTo(cluster.event(MEMBER_JOINED).revision());
    assertThat(cluster.member("orders", "db-1").joinRevision()).isEqualTo(joined);
  }

  @Test
  void proofOfDeathEndsAllMembershipsOfTheDeadProcess() {
    cluster.create("mail");
    cluster.join(JoinBuilder.of(old, "mail", "node-1").as("i-1"));

    cluster.accept(rejoin().declaringDead("i-1").build());

    assertThat(cluster.holder("mail")).isEmpty();
    assertThat(cluster.group("mail").members()).isEmpty();
  }

  @Test
  void aJoinWithoutProofIsRejectedAsADuplicate() {
    assertRejected(rejoin());
  }

  @Test
  void proofFromAnotherDirectoryIsRejected() {
    assertRejected(rejoin().from("dir-2").declaringDead("i-1"));
  }

  @Test
  void proofThatDoesNotNameTheRegisteredIncarnationIsRejected() {
    assertRejected(rejoin().declaringDead("i-0", "i-3"));
  }

  @Test
  void proofWithoutADirectoryIsRejected() {
    assertRejected(rejoin().from("").declaringDead("i-1"));
  }

  @Test
  void aMemberThatRegisteredNoDirectoryCanNotBeProvenDead() {
    cluster.create("mail");
    long session = cluster.open("agent-i-5");
    cluster.join(JoinBuilder.of(session, "mail", "db-1").as("i-5").from(""));

    for (String directory : new String[] {"", "dir-1"}) {
      cluster.assertRejected(
          Code.ALREADY_EXISTS,
          "member",
          JoinBuilder.of(restarted, "mail", "db-1")
              .as("i-2")
              .from(directory)
              .declaringDead("i-5")
              .build());
    }
  }

  @Test
  void anIncarnationCanNotProveItsOwnDeath() {
    assertRejected(rejoin().as("i-1").declaringDead("i-1"));
  }

  private JoinBuilder rejoin() {
    return JoinBuilder.of(restarted, "orders", "db-1").as("i-2").from("dir-1");
  }

  private void assertRejected(JoinBuilder join) {
    cluster.assertRejected(Code.ALREADY_EXISTS, "member", join.build());
    assertThat(cluster.lease("orders")).isEqualTo(lease);
  }

  // ------------------------------------------------------------------ takeover

  @Test
  void takeoverRevokesLeasesButFreesNone() {
    cluster.accept(cluster.takeover(old));

    assertThat(cluster.types()).containsExactly(LEASE_REVOKED, MEMBER_GONE, SESSION_SUPERSEDED);
    assertThat(cluster.lease("orders").epoch()).isEqualTo(lease.epoch());
    assertThat(cluster.lease("orders").isRevoked()).isTrue();
    assertThat(cluster.session(old).superseded()).isTrue();
    assertThat(cluster.last().orders()).contains(new MembershipRef(old, "orders"));
  }

  @Test
  void takeoverIsRejectedIfALaterRenewalWasAppliedFirst() {
    LeaderCommand.Takeover takeover = cluster.takeover(old);
    cluster.renew(old);

    cluster.assertRejected(Code.CONFLICT, "", takeover);
  }

  @Test
  void aRepeatedTakeoverIsRejected() {
    LeaderCommand.Takeover takeover = cluster.takeover(old);
    cluster.accept(takeover);

    cluster.assertRejected(Code.CONFLICT, "", takeover);
    cluster.assertRejected(Code.CONFLICT, "", new LeaderCommand.Takeover(99, 0));
  }

  @Test
  void aSupersededSessionIsGoneToItsAgent() {
    cluster.accept(cluster.takeover(old));
    long joined = lease.joinRevision();

    assertThat(cluster.renew(old)).isZero();
    cluster.assertRejected(
        Code.NOT_FOUND, "session", JoinBuilder.of(old, "orders", "db-1").build());
    cluster.assertRejected(Code.NOT_FOUND, "session", new AgentCommand.CloseSession(old));
    cluster.assertRejected(
        Code.NOT_FOUND,
        "join_revision",
        new AgentCommand.SetReadiness(old, "orders", joined, MemberReadiness.READY, "", null));
  }

  @Test
  void theNewIncarnationCanJoinBeforeTheOldLeaseEnds() {
    cluster.accept(cluster.takeover(old));

    cluster.accept(rejoin().build());

    assertThat(cluster.types()).containsExactly(MEMBER_JOINED);
    assertThat(cluster.lease("orders").session()).isEqualTo(old);
  }

  @Test
  void aSupersededSessionsLeaseIsFreedByItsExpiryAndTheSessionEnds() {
    cluster.accept(cluster.takeover(old));
    cluster.accept(rejoin().build());

    cluster.accept(cluster.expiry(old, "orders"));

    assertThat(cluster.types())
        .containsExactlyInAnyOrder(LEASE_ENDED, LEASE_GRANTED, SESSION_ENDED);
    assertThat(cluster.lease("orders").session()).isEqualTo(restarted);
    assertThat(cluster.member("orders", "db-1").session()).isEqualTo(restarted);
    assertThat(cluster.state().session(old)).isNull();
  }

  @Test
  void aRestartedHolderDoesNotWinItsSlotBackFromAStandby() {
    long standby = cluster.open("agent-standby");
    cluster.join(JoinBuilder.of(standby, "orders", "db-2"));
    cluster.accept(cluster.takeover(old));
    cluster.accept(rejoin().build());

    cluster.accept(cluster.expiry(old, "orders"));

    assertThat(cluster.lease("orders").member()).isEqualTo("db-2");
  }

  @Test
  void aSupersededHolderCanStillReportThatItStopped() {
    cluster.accept(cluster.takeover(old));
    cluster.accept(rejoin().build());

    cluster.accept(StateFixture.stopped(lease));

    assertThat(cluster.lease("orders").session()).isEqualTo(restarted);
    assertThat(cluster.state().session(old)).isNull();
  }

  @Test
  void aSupersededSessionWithoutLeasesEndsAtOnce() {
    long standby = cluster.member("db-2");

    cluster.accept(cluster.takeover(standby));

    assertThat(cluster.types()).containsExactly(MEMBER_GONE, SESSION_SUPERSEDED, SESSION_ENDED);
    assertThat(cluster.event(SESSION_ENDED).cause()).isEqualTo(ChangeCause.SUPERSEDED);
    assertThat(cluster.state().session(standby)).isNull();
  }

  @Test
  void takeoverKeepsAnExistingRevocation() {
    cluster.member("db-2");
    cluster.accept(new OperatorCommand.Switchover("orders", 0, "", "db-2", 0));
    Lease revoked = cluster.lease("orders");

    cluster.accept(cluster.takeover(old));

    assertThat(cluster.lease("orders")).isEqualTo(revoked);
  }
}
