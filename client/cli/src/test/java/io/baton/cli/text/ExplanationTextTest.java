package io.baton.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.Candidate;
import io.baton.proto.v1.ExplainResponse;
import org.junit.jupiter.api.Test;

final class ExplanationTextTest {
  private static final ExplainResponse NOW =
      ExplainResponse.newBuilder()
          .setHolder("a")
          .addCandidates(candidate("a", "HOLDS_A_LEASE"))
          .addCandidates(candidate("b", "SYNCING"))
          .addCandidates(candidate("c", "NOT_FIRST"))
          .addCandidates(candidate("d", "PRIORITY").toBuilder().setChosen(true))
          .addCandidates(candidate("e", "DRAINED"))
          .putRules("SYNCING", "it is still syncing its data, or it resigned recently")
          .build();

  @Test
  void listsTheMembersThatARuleExcludes() {
    assertThat(ExplanationText.exclusionReasons("", NOW)).isEqualTo("b SYNCING, e DRAINED");
    assertThat(ExplanationText.exclusionReasons("b", NOW))
        .isEqualTo("SYNCING, it is still syncing its data, or it resigned recently");
  }

  @Test
  void givesNoReasonForAMemberThatIsACandidate() {
    assertThat(ExplanationText.exclusionReasons("c", NOW)).isEmpty();
    assertThat(ExplanationText.exclusionReasons("d", NOW)).isEmpty();
  }

  @Test
  void saysWhyAnUnhealthyHolderKeepsItsRoleAndHowToMoveIt() {
    ExplainResponse.Builder response = NOW.toBuilder();
    response
        .getKeptRoleBuilder()
        .setSlot(2)
        .setSuccessor("d")
        .addReasonsBuilder()
        .setText("d is marked as tried")
        .setRemainingMillis(47_000);

    assertThat(ExplanationText.of("web", 2, response.build(), new Display(200, false)))
        .contains("a is unhealthy, but keeps the role because d is marked as tried (ends in 47")
        .contains("baton failover web --slot 2 --to d")
        .doesNotContain("would get it");
  }

  private static Candidate candidate(String member, String rule) {
    return Candidate.newBuilder().setMember(member).setRule(rule).build();
  }
}
