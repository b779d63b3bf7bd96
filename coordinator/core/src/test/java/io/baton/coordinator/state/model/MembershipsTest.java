package io.baton.coordinator.state.model;

import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_GRANTED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.MEMBER_GONE;
import static io.baton.coordinator.state.model.HistoryEvent.Type.MEMBER_JOINED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.READINESS_CHANGED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.SESSION_ENDED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.SESSION_OPENED;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.JoinBuilder;
import io.baton.coordinator.state.StateFixture;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.MembershipRef;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.spec.GroupCheck;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.coordinator.state.spec.TestSpecs;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests opening and closing sessions, joining and leaving groups, and readiness changes. */
final class MembershipsTest {
  private final StateFixture cluster = StateFixture.withGroup();

  @Test
  void aSessionIdIsTheRevisionAtWhichItOpened() {
    long session = cluster.open("agent-1");

    assertThat(cluster.event(SESSION_OPENED).revision()).isEqualTo(session);
    assertThat(cluster.event(SESSION_OPENED).session()).isEqualTo(session);
    assertThat(cluster.state().revision()).isEqualTo(session);
  }

  @Test
  void sessionIdsAreNeverUsedAgain() {
    long first = cluster.open("agent-1");
    cluster.accept(new AgentCommand.CloseSession(first));

    assertThat(cluster.open("agent-1")).isGreaterThan(first);
  }

  @Test
  void aMembershipIsIdentifiedByItsJoinRevision() {
    long session = cluster.open("agent-1");

    long joined = cluster.join(JoinBuilder.of(session, "orders", "db-1"));

    assertThat(cluster.event(MEMBER_JOINED).revision()).isEqualTo(joined);
    assertThat(cluster.member("orders", "db-1").joinRevision()).isEqualTo(joined);
    assertThat(cluster.last().orders()).containsExactly(new MembershipRef(session, "orders"));
  }

  @Test
  void aJoinDoesNotCreateAnUnknownGroup() {
    long session = cluster.open("agent-1");

    cluster.assertRejected(
        Code.NOT_FOUND, "group", JoinBuilder.of(session, "mail", "db-1").build());
  }

  @Test
  void aJoinNeedsASession() {
    cluster.assertRejected(Code.NOT_FOUND, "session", JoinBuilder.of(99, "orders", "db-1").build());
  }

  @Test
  void aRepeatedJoinReturnsTheExistingMembership() {
    long session = cluster.open("agent-1");
    long joined = cluster.join(JoinBuilder.of(session, "orders", "db-1"));

    assertThat(cluster.join(JoinBuilder.of(session, "orders", "db-1"))).isEqualTo(joined);
    assertThat(cluster.events()).isEmpty();
  }

  @Test
  void aRepeatedJoinUpdatesTheReadiness() {
    long session = cluster.open("agent-1");
    JoinBuilder join =
        JoinBuilder.of(session, "orders", "db-1").withReadiness(MemberReadiness.SYNCING);
    long joined = cluster.join(join);

    assertThat(cluster.join(join.withReadiness(MemberReadiness.READY))).isEqualTo(joined);
    assertThat(cluster.types()).containsExactly(READINESS_CHANGED, LEASE_GRANTED);
  }

  @Test
  void aSessionCannotJoinAGroupUnderTwoMemberIds() {
    long session = cluster.member("db-1");

    cluster.assertRejected(
        Code.ALREADY_EXISTS, "member", JoinBuilder.of(session, "orders", "db-2").build());
  }

  @Test
  void aSessionCannotChangeItsIncarnation() {
    long session = cluster.member("db-1");

    cluster.assertRejected(
        Code.ALREADY_EXISTS,
        "incarnation",
        JoinBuilder.of(session, "orders", "db-1").as("another").build());
  }

  @Test
  void oneSessionMayBelongToManyGroups() {
    cluster.create("mail");
    long session = cluster.member("db-1");
    cluster.join(JoinBuilder.of(session, "mail", "node-1"));

    assertThat(cluster.session(session).memberships())
        .containsEntry("orders", "db-1")
        .containsEntry("mail", "node-1");
  }

  @Test
  void aSyncingMemberIsNotACandidate() {
    long session = cluster.open("agent-1");
    cluster.join(JoinBuilder.of(session, "orders", "db-1").withReadiness(MemberReadiness.SYNCING));
    assertThat(cluster.holder("orders")).isEmpty();

    cluster.ready(session, "orders", MemberReadiness.READY);

    assertThat(cluster.types()).containsExactly(READINESS_CHANGED, LEASE_GRANTED);
    assertThat(cluster.holder("orders")).isEqualTo("db-1");
  }

  /**
   * Such an agent never reports check results, so waiting for them would block the member forever.
   */
  @Test
  void theReadinessOfAnAgentThatRunsNoChecksIsTrusted() {
    GroupCheck check =
        new GroupCheck("db", GroupCheck.Kind.TCP, List.of("db:1"), 0, 2_000, 1_000, 1, 3);
    cluster.create("mail", TestSpecs.withChecks(GroupSpec.DEFAULT, List.of(check)));
    long session = cluster.open("agent-1");

    cluster.join(JoinBuilder.of(session, "mail", "m1").runningNoChecks());

    assertThat(cluster.lease("mail").member()).isEqualTo("m1");
  }

  @Test
  void anUnhealthyMemberBecomesActiveAsALastResort() {
    long session = cluster.open("agent-1");
    cluster.join(JoinBuilder.of(session, "orders", "db-1").withReadiness(MemberReadiness.SYNCING));

    cluster.ready(session, "orders", MemberReadiness.UNHEALTHY);

    assertThat(cluster.types()).containsExactly(READINESS_CHANGED, LEASE_GRANTED);
    assertThat(cluster.holder("orders")).isEqualTo("db-1");
  }

  @Test
  void unchangedReadinessProducesNoEvent() {
    long session = cluster.member("db-1");

    cluster.ready(session, "orders", MemberReadiness.READY);

    assertThat(cluster.events()).isEmpty();
  }

  @Test
  void setReadinessAndLeaveMustMatchTheMembershipExactly() {
    long session = cluster.member("db-1");
    long joined = cluster.member("orders", "db-1").joinRevision();

    for (long wrong : new long[] {0, joined - 1, joined + 1}) {
      cluster.assertRejected(
          Code.NOT_FOUND,
          "join_revision",
          new AgentCommand.SetReadiness(
              session, "orders", wrong, MemberReadiness.UNHEALTHY, "", null));
      cluster.assertRejected(
          Code.NOT_FOUND, "join_revision", new AgentCommand.Leave(session, "orders", wrong));
    }
    cluster.assertRejected(
        Code.NOT_FOUND, "join_revision", new AgentCommand.Leave(99, "orders", joined));
    cluster.assertRejected(
        Code.NOT_FOUND, "join_revision", new AgentCommand.Leave(session, "mail", joined));
  }

  @Test
  void aHolderCanNotLeave() {
    long session = cluster.member("db-1");
    long joined = cluster.member("orders", "db-1").joinRevision();

    cluster.assertRejected(
        Code.PRECONDITION, "group", new AgentCommand.Leave(session, "orders", joined));
  }

  @Test
  void aMemberThatLeftIsListedAsGone() {
    cluster.member("db-1");
    long session = cluster.member("db-2");
    long joined = cluster.member("orders", "db-2").joinRevision();

    cluster.accept(new AgentCommand.Leave(session, "orders", joined));

    assertThat(cluster.types()).containsExactly(MEMBER_GONE);
    assertThat(cluster.event(MEMBER_GONE).cause()).isEqualTo(ChangeCause.LEFT);
    assertThat(cluster.group("orders").formerMembers())
        .singleElement()
        .satisfies(m -> assertThat(m.id()).isEqualTo("db-2"))
        .satisfies(m -> assertThat(m.isCurrent()).isFalse());
    assertThat(cluster.session(session).memberships()).isEmpty();
  }

  @Test
  void aMemberThatComesBackIsNotListedAsGoneAnyMore() {
    cluster.member("db-1");
    long session = cluster.member("db-2");
    cluster.accept(new AgentCommand.CloseSession(session));
    cluster.member("db-2");

    assertThat(cluster.group("orders").formerMembers()).isEmpty();
    assertThat(cluster.group("orders").members()).containsKey("db-2");
  }

  @Test
  void aGroupKeepsItsLast100GoneMembers() {
    for (int i = 0; i < StateLimits.FORMER_MEMBERS_KEPT + 1; i++) {
      long session = cluster.open("agent-" + i);
      cluster.join(
          JoinBuilder.of(session, "orders", "m" + i).withReadiness(MemberReadiness.SYNCING));
      cluster.accept(new AgentCommand.CloseSession(session));
    }

    assertThat(cluster.group("orders").formerMembers())
        .hasSize(100)
        .extracting(Member::id)
        .doesNotContain("m0")
        .startsWith("m1")
        .endsWith("m100");
    assertThat(cluster.last().touched())
        .extractingByKey(Member.keyOf("orders", "m0"))
        .satisfies(entity -> assertThat(entity).isEmpty());
  }

  @Test
  void closingEndsASessionWithItsMemberships() {
    cluster.member("db-1");
    long session = cluster.member("db-2");

    cluster.accept(new AgentCommand.CloseSession(session));

    assertThat(cluster.types()).containsExactly(MEMBER_GONE, SESSION_ENDED);
    assertThat(cluster.renew(session)).isZero();
    cluster.assertRejected(Code.NOT_FOUND, "session", new AgentCommand.CloseSession(session));
  }

  @Test
  void aHolderCanNotClose() {
    long session = cluster.member("db-1");

    cluster.assertRejected(Code.PRECONDITION, "session", new AgentCommand.CloseSession(session));
  }
}
