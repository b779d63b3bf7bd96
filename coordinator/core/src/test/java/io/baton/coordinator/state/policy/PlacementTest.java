package io.baton.coordinator.state.policy;

import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_GRANTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.JoinBuilder;
import io.baton.coordinator.state.StateFixture;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.Candidate;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.MemberReadiness;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Tests which member gets a free slot, and which rule the grant event records for each member. */
final class PlacementTest {
  private final StateFixture cluster = StateFixture.withGroup();

  @Test
  void aSingleCandidateIsRecordedAsTheOnlyCandidate() {
    join("db-2", MemberReadiness.SYNCING);
    join("db-3", MemberReadiness.UNHEALTHY);
    join("db-1", MemberReadiness.READY);

    assertExplained(
        candidate("db-1", FailoverRule.ONLY_CANDIDATE),
        candidate("db-2", FailoverRule.SYNCING),
        candidate("db-3", FailoverRule.UNHEALTHY));
  }

  @Test
  void amongEqualsTheSmallestIdIsFirst() {
    long first = cluster.member("db-1");
    cluster.member("db-3");
    cluster.member("db-2");

    cluster.accept(cluster.expiry(first, "orders"));

    assertExplained(
        candidate("db-2", FailoverRule.TIE_BREAK), candidate("db-3", FailoverRule.NOT_FIRST));
  }

  @Test
  void theLeastRecentYieldTakesPrecedenceOverTheSmallestId() {
    cluster.member("db-1");
    cluster.member("db-2");
    resignHolder();
    assertThat(cluster.holder("orders")).isEqualTo("db-2");
    cluster.member("db-3");

    resignHolder();

    assertExplained(
        candidate("db-3", FailoverRule.TIE_BREAK),
        candidate("db-1", FailoverRule.NOT_FIRST),
        candidate("db-2", FailoverRule.NOT_FIRST));
  }

  @Test
  void healthyMembersTakeTurns() {
    cluster.member("db-1");
    cluster.member("db-2");
    cluster.member("db-3");

    String holders = cluster.holder("orders");
    for (int i = 0; i < 5; i++) {
      resignHolder();
      holders += " " + cluster.holder("orders");
    }

    assertThat(holders).isEqualTo("db-1 db-2 db-3 db-1 db-2 db-3");
  }

  @Test
  void aMemberThatDiedActiveComesBackAsTheLastInLine() {
    long first = cluster.member("db-1");
    cluster.member("db-2");
    cluster.member("db-3");
    cluster.accept(cluster.expiry(first, "orders"));
    cluster.member("db-1");

    resignHolder();

    assertThat(cluster.holder("orders")).isEqualTo("db-3");
  }

  @Test
  void theOperatorsTargetTakesPrecedence() {
    cluster.member("db-1");
    cluster.member("db-2");
    cluster.member("db-3");
    cluster.accept(new OperatorCommand.Switchover("orders", 0, "", "db-3", 0));

    cluster.accept(StateFixture.stopped(cluster.lease("orders")));

    assertExplained(
        candidate("db-3", FailoverRule.TARGET),
        candidate("db-1", FailoverRule.NOT_FIRST),
        candidate("db-2", FailoverRule.NOT_FIRST));
  }

  @Test
  void anEventNamesAtMost32CandidatesAndCountsTheRest() {
    for (int i = 0; i < 40; i++) {
      join("m" + i, MemberReadiness.SYNCING);
    }
    join("z", MemberReadiness.READY);

    HistoryEvent grant = cluster.event(LEASE_GRANTED);
    assertThat(grant.candidates())
        .hasSize(32)
        .startsWith(candidate("z", FailoverRule.ONLY_CANDIDATE));
    assertThat(grant.candidatesOmitted()).isEqualTo(9);
  }

  @Test
  void aSlotWithoutACandidateGoesToTheFirstMemberThatBecomesReady() {
    long first = cluster.member("db-1");
    cluster.accept(cluster.expiry(first, "orders"));
    assertThat(cluster.holder("orders")).isEmpty();

    cluster.member("db-2");

    assertThat(cluster.event(LEASE_GRANTED).cause()).isEqualTo(ChangeCause.SESSION_EXPIRED);
    assertThat(cluster.event(LEASE_GRANTED).details()).containsEntry("previous", "db-1");
  }

  private void join(String member, MemberReadiness readiness) {
    long session = cluster.open("agent-" + member);
    cluster.join(JoinBuilder.of(session, "orders", member).withReadiness(readiness));
  }

  private void resignHolder() {
    cluster.accept(StateFixture.lapsed(cluster.lease("orders"), ChangeCause.RESIGNED));
    cluster.accept(StateFixture.stopped(cluster.lease("orders")));
  }

  private void assertExplained(Candidate... candidates) {
    HistoryEvent grant = cluster.event(LEASE_GRANTED);
    assertThat(grant.candidates()).containsExactly(candidates);
    assertThat(grant.candidatesOmitted()).isZero();
    assertThat(Arrays.stream(candidates).filter(c -> c.rule().choosesMember()))
        .singleElement()
        .extracting(Candidate::member)
        .isEqualTo(grant.member());
  }

  private static Candidate candidate(String member, FailoverRule rule) {
    return new Candidate(member, rule, 0);
  }
}
