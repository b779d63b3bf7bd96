package io.baton.jepsen.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.FailoverKind;
import io.baton.proto.v1.FailoverPolicy;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.Preference;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which handovers the checker reports as violations of the failover policy. */
final class PolicyCheckerTest {
  private final PolicyChecker policy =
      new PolicyChecker(
          Map.of("m1", "h1", "m2", "h2"),
          Map.of(
              "shared",
              GroupSpec.newBuilder().setMode(Mode.MODE_SHARDED).build(),
              "all",
              GroupSpec.newBuilder().setMode(Mode.MODE_ALL_ACTIVE).build(),
              "manual",
              failover(FailoverPolicy.newBuilder().setKind(FailoverKind.FAILOVER_KIND_MANUAL)),
              "observed",
              failover(FailoverPolicy.newBuilder().setKind(FailoverKind.FAILOVER_KIND_OBSERVE)),
              "budget",
              failover(FailoverPolicy.newBuilder().setFlapBudget(2).setCoolDownMillis(0)),
              "bounded",
              GroupSpec.newBuilder()
                  .setPreference(Preference.newBuilder().setMaxLag(100))
                  .build()));
  private long revision;

  @Test
  void reportsAGrantToADrainedMember() {
    happened("MEMBER_DRAINED", "g", "m1");
    granted("g", "m2", 0, "FREE_SLOT", "");
    granted("h", "m1", 0, "FREE_SLOT", "");
    assertThat(policy.violations()).isEmpty();

    granted("g", "m1", 1, "FREE_SLOT", "");

    assertThat(policy.violations())
        .containsExactly(
            "at revision 4, the lease of g/1 for m1 was granted although the member is drained");
  }

  @Test
  void aSlotMayReturnToADrainedMemberOnlyUntilAHolderWorks() {
    granted("g", "m1", 0, "FREE_SLOT", "");
    started("g", "m1");
    happened("MEMBER_DRAINED", "g", "m1");
    revoked("g", "m1", 0, "DRAINED");
    slot("LEASE_ENDED", "g", "m1", 0, "STOPPED");
    granted("g", "m1", 0, "DRAINED", "m1");
    assertThat(policy.violations()).isEmpty();

    started("g", "m1");
    slot("LEASE_ENDED", "g", "m1", 0, "STOPPED");
    granted("g", "m1", 0, "LAPSED", "m1");
    assertThat(policy.violations()).singleElement().asString().endsWith("the member is drained");
  }

  @Test
  void aDrainEndsWithAnUndrainOrTheRemovalOfTheGroup() {
    happened("MEMBER_DRAINED", "g", "m1");
    happened("MEMBER_UNDRAINED", "g", "m1");
    granted("g", "m1", 0, "FREE_SLOT", "");
    happened("MEMBER_DRAINED", "shared", "m2");
    happened("GROUP_REMOVED", "shared", "");
    granted("shared", "m2", 0, "FREE_SLOT", "");

    assertThat(policy.violations()).isEmpty();
    assertThat(policy.checkedCount()).isEqualTo(2);
    assertThat(policy.causes()).containsExactly(Map.entry("FREE_SLOT", 2));
  }

  @Test
  void reportsAGrantToAMemberOnADrainedHost() {
    host("HOST_DRAINED", "h1");
    granted("g", "m2", 0, "FREE_SLOT", "");
    assertThat(policy.violations()).isEmpty();

    granted("shared", "m1", 0, "FREE_SLOT", "");
    host("HOST_UNDRAINED", "h1");
    granted("shared", "m1", 1, "FREE_SLOT", "");

    assertThat(policy.violations())
        .singleElement()
        .asString()
        .contains("shared/0 for m1", "drained");
  }

  @Test
  void reportsAutomaticGrantsWhileTheGroupIsPaused() {
    happened("LEASE_STARTED", "g", "m2");
    happened("GROUP_PAUSED", "g", "");
    granted("g", "m1", 0, "SESSION_EXPIRED", "m2");
    granted("g", "m2", 1, "FREE_SLOT", "");
    granted("g", "m3", 0, "LEFT", "m1");

    assertThat(policy.violations())
        .containsExactly(
            "at revision 3, the lease of g/0 for m1 was granted (SESSION_EXPIRED) although the"
                + " group is paused",
            "at revision 4, the lease of g/1 for m2 was granted (FREE_SLOT) although the group is"
                + " paused",
            "at revision 5, the lease of g/0 for m3 was granted (LEFT) although the group is"
                + " paused");
  }

  @Test
  void allowsGrantsInAPausedAllActiveGroup() {
    happened("GROUP_PAUSED", "all", "");
    granted("all", "m1", 0, "FREE_SLOT", "");

    assertThat(policy.violations()).isEmpty();
  }

  @Test
  void allowsASwitchoverToContinueDuringAPauseIfThePromotionFails() {
    happened("GROUP_PAUSED", "g", "");
    granted("g", "m2", 0, "SWITCHOVER", "m1");
    granted("g", "m3", 0, "PROMOTION_FAILED", "m2");
    assertThat(policy.violations()).isEmpty();

    happened("LEASE_STARTED", "g", "m3");
    granted("g", "m1", 0, "SESSION_EXPIRED", "m3");

    assertThat(policy.violations()).singleElement().asString().contains("m1", "paused");
  }

  @Test
  void reportsAutomaticRevocationsWhileTheClusterIsPaused() {
    happened("CLUSTER_PAUSED", "", "");
    revoked("shared", "m1", 3, "REBALANCED");
    revoked("g", "m1", 0, "FAILBACK");
    revoked("g", "m2", 1, "UNHEALTHY");
    assertThat(policy.violations()).hasSize(3).allMatch(wrong -> wrong.contains("was revoked"));

    happened("CLUSTER_RESUMED", "", "");
    revoked("shared", "m1", 3, "REBALANCED");
    assertThat(policy.violations()).hasSize(3);
  }

  @Test
  void allowsOperatorCommandsAndGrantsToThePreviousHolderDuringAPause() {
    happened("GROUP_PAUSED", "g", "");
    granted("g", "m1", 0, "SESSION_EXPIRED", "m1");
    ended("g", "m1", 0);
    revoked("g", "m2", 1, "DRAINED");
    granted("g", "m1", 1, "DRAINED", "m2");
    ended("g", "m1", 1);
    slot("FAILOVER_APPROVED", "g", "", 2, "FAILOVER");
    granted("g", "m2", 2, "LAPSED", "m1");

    assertThat(policy.violations()).isEmpty();
  }

  @Test
  void allowsAProcessToHoldTwoSlotsOnlyInAShardedGroup() {
    granted("shared", "m1", 0, "FREE_SLOT", "");
    granted("shared", "m1", 1, "FREE_SLOT", "");
    granted("g", "m1", 0, "FREE_SLOT", "");
    ended("g", "m1", 0);
    granted("g", "m1", 1, "FREE_SLOT", "");
    assertThat(policy.violations()).isEmpty();

    granted("g", "m1", 2, "FREE_SLOT", "");

    assertThat(policy.violations())
        .containsExactly(
            "at revision 6, the lease of g/2 for m1 was granted although the member holds another"
                + " slot");
  }

  @Test
  void manualAndObserveModesAllowAutomaticGrantsOnlyToThePreviousHolder() {
    for (String group : List.of("manual", "observed", "g")) {
      granted(group, "m1", 0, "FREE_SLOT", "");
      started(group, "m1");
      lost(group, "m1", "SESSION_EXPIRED");
      granted(group, "m1", 0, "SESSION_EXPIRED", "m1");
      started(group, "m1");
      lost(group, "m1", "RESIGNED");
    }
    assertThat(policy.violations()).isEmpty();

    for (String group : List.of("manual", "observed", "g")) {
      granted(group, "m2", 0, "RESIGNED", "m1");
      happened("GROUP_REMOVED", group, "");
    }
    granted("manual", "m2", 0, "FREE_SLOT", "");

    assertThat(policy.violations())
        .containsExactly(
            "at revision 19, the lease of manual/0 for m2 was granted (RESIGNED) although failover"
                + " is not automatic",
            "at revision 21, the lease of observed/0 for m2 was granted (RESIGNED) although"
                + " failover is not automatic");
  }

  @Test
  void allowsAnOperatorCommandToRunToCompletionInManualMode() {
    granted("manual", "m1", 0, "FREE_SLOT", "");
    started("manual", "m1");
    lost("manual", "m1", "SESSION_EXPIRED");
    slot("FAILOVER_APPROVED", "manual", "", 0, "FAILOVER");
    granted("manual", "m2", 0, "SESSION_EXPIRED", "m1");
    lost("manual", "m2", "PROMOTION_FAILED");
    granted("manual", "m3", 0, "PROMOTION_FAILED", "m2");
    started("manual", "m3");
    revoked("manual", "m3", 0, "SWITCHOVER");
    ended("manual", "m3", 0);
    granted("manual", "m1", 0, "SWITCHOVER", "m3");
    started("manual", "m1");
    assertThat(policy.violations()).isEmpty();
    assertThat(policy.decisions()).containsExactly(Map.entry("ordered", 1));

    lost("manual", "m1", "LAPSED");
    granted("manual", "m2", 0, "LAPSED", "m1");

    assertThat(policy.violations())
        .singleElement()
        .asString()
        .contains("m2", "failover is not automatic");
  }

  @Test
  void reportsAutomaticRevocationsInManualAndObserveModes() {
    revoked("manual", "m1", 0, "FAILBACK");
    revoked("observed", "m1", 0, "UNHEALTHY");
    revoked("manual", "m1", 0, "DRAINED");

    assertThat(policy.violations())
        .containsExactly(
            "at revision 1, the lease of manual/0 for m1 was revoked (FAILBACK) although failover"
                + " is not automatic",
            "at revision 2, the lease of observed/0 for m1 was revoked (UNHEALTHY) although"
                + " failover is not automatic");
  }

  @Test
  void reportsEachFailoverBeyondTheFlapBudgetOnce() {
    granted("budget", "m1", 0, "FREE_SLOT", "");
    started("budget", "m1");
    failOver("budget", "m1", "m2");
    failOver("budget", "m2", "m1");
    assertThat(policy.violations()).isEmpty();

    revoked("budget", "m1", 0, "UNHEALTHY");
    assertThat(policy.violations())
        .singleElement()
        .asString()
        .contains("the flap budget is exhausted");
    ended("budget", "m1", 0);
    granted("budget", "m2", 0, "UNHEALTHY", "m1");
    started("budget", "m2");
    assertThat(policy.violations()).hasSize(1);

    failOver("budget", "m2", "m1");

    assertThat(policy.violations())
        .last()
        .isEqualTo(
            "at revision 14, the lease of budget/0 for m1 was granted (SESSION_EXPIRED) although"
                + " the flap budget is exhausted");
  }

  @Test
  void aFailoverCountsUntilItsWindowIsOverOrAnOperatorAcknowledges() {
    granted("budget", "m1", 0, "FREE_SLOT", "");
    started("budget", "m1");
    failOver("budget", "m1", "m2");
    failOver("budget", "m2", "m1");
    waitPassed("budget", "FLAP");
    failOver("budget", "m1", "m2");
    happened("GROUP_FLAPPING", "budget", "");
    happened("GROUP_ACKNOWLEDGED", "budget", "");
    failOver("budget", "m2", "m1");
    failOver("budget", "m1", "m2");

    assertThat(policy.violations()).isEmpty();
    assertThat(policy.decisions())
        .containsExactly(Map.entry("acknowledged", 1), Map.entry("stopped by a flap budget", 1));
  }

  @Test
  void aFailoverWithFailedPromotionsCountsOnce() {
    granted("budget", "m1", 0, "FREE_SLOT", "");
    started("budget", "m1");
    lost("budget", "m1", "SESSION_EXPIRED");
    granted("budget", "m2", 0, "SESSION_EXPIRED", "m1");
    for (int again = 0; again < 3; again++) {
      lost("budget", "m2", "PROMOTION_FAILED");
      granted("budget", "m2", 0, "PROMOTION_FAILED", "m2");
    }
    started("budget", "m2");
    failOver("budget", "m2", "m1");
    assertThat(policy.violations()).isEmpty();

    failOver("budget", "m1", "m2");

    assertThat(policy.violations()).singleElement().asString().contains("exhausted");
  }

  @Test
  void reportsMovesInAFlappingGroupBeforeTheAcknowledgement() {
    granted("g", "m1", 0, "FREE_SLOT", "");
    started("g", "m1");
    lost("g", "m1", "SESSION_EXPIRED");
    happened("GROUP_FLAPPING", "g", "");
    granted("g", "m1", 0, "SESSION_EXPIRED", "m1");
    revoked("g", "m1", 0, "REBALANCED");

    assertThat(policy.violations())
        .containsExactly(
            "at revision 5, the lease of g/0 for m1 was granted (SESSION_EXPIRED) although the"
                + " group is flapping and needs an acknowledgement",
            "at revision 6, the lease of g/0 for m1 was revoked (REBALANCED) although the group is"
                + " flapping and needs an acknowledgement");
  }

  @Test
  void reportsAutomaticRevocationsDuringTheCoolDown() {
    granted("g", "m1", 0, "FREE_SLOT", "");
    started("g", "m1");
    granted("g", "m3", 1, "FREE_SLOT", "");
    failOver("g", "m1", "m2");
    revoked("g", "m2", 0, "FAILBACK");
    revoked("g", "m3", 1, "UNHEALTHY");
    revoked("g", "m2", 0, "DRAINED");
    waitPassed("g", "LOCK_DELAY");
    revoked("g", "m2", 0, "REBALANCED");
    waitPassed("g", "COOL_DOWN");
    revoked("g", "m2", 0, "FAILBACK");

    assertThat(policy.violations())
        .containsExactly(
            "at revision 7, the lease of g/0 for m2 was revoked (FAILBACK) although the group is in"
                + " a cool-down",
            "at revision 8, the lease of g/1 for m3 was revoked (UNHEALTHY) although the group is"
                + " in a cool-down",
            "at revision 11, the lease of g/0 for m2 was revoked (REBALANCED) although the group is"
                + " in a cool-down");
  }

  @Test
  void allowsAFailingMemberToLoseItsOtherSlotsDuringTheCoolDownItCaused() {
    granted("shared", "m1", 0, "FREE_SLOT", "");
    granted("shared", "m1", 1, "FREE_SLOT", "");
    failOver("shared", "m1", "m2");
    revoked("shared", "m1", 1, "UNHEALTHY");

    assertThat(policy.violations()).isEmpty();
  }

  @Test
  void reportsAGrantToALaggingMemberUnlessAnOperatorApprovedIt() {
    grantWithPositions("m1", "MOST_CAUGHT_UP", 1_000, 1_100);
    assertThat(policy.violations()).isEmpty();
    reportReadiness("m1", "UNHEALTHY");
    grantWithPositions("m1", "LEAST_BAD", 1_000, 1_200);
    reportReadiness("m1", "READY");
    emit("FAILOVER_APPROVED", "bounded", "", 0, "FAILOVER", Map.of("target", "m1"), List.of(), 0);
    grantWithPositions("m1", "TARGET", 1_000, 1_200);
    assertThat(policy.violations()).isEmpty();

    grantWithPositions("m1", "TARGET", 1_000, 1_101);
    grantWithPositions("m1", "ONLY_CANDIDATE", 1_000, 1_102);

    assertThat(policy.violations())
        .containsExactly(
            "at revision 11, the lease of bounded/0 for m1 was granted although the member is 101"
                + " behind another",
            "at revision 13, the lease of bounded/0 for m1 was granted although the member is 102"
                + " behind another");
  }

  @Test
  void aReadyMemberIsNoLastResortWhateverRuleIsNamed() {
    reportReadiness("m1", "READY");
    grantWithPositions("m1", "LEAST_BAD", 1_000, 1_200);

    assertThat(policy.violations()).singleElement().asString().contains("200 behind another");
  }

  @Test
  void reportsAGrantToAMemberThatLagsBehindThePreviousHolder() {
    grantWithPositions("m1", "MOST_CAUGHT_UP", 1_000, 900);
    startedAfter("m1", 1_100);
    assertThat(policy.violations()).isEmpty();

    grantWithPositions("m1", "MOST_CAUGHT_UP", 1_000, 900);
    startedAfter("m1", 1_101);

    assertThat(policy.violations())
        .containsExactly(
            "at revision 6, the lease of bounded/0 for m1 was granted although the member is 101"
                + " behind the previous holder");
  }

  @Test
  void resetsItsStateAfterAGapInTheEvents() {
    happened("MEMBER_DRAINED", "g", "m1");
    happened("CLUSTER_PAUSED", "", "");
    granted("g", "m2", 0, "FAILOVER", "");
    revision += 5;
    granted("g", "m1", 1, "FREE_SLOT", "");
    granted("g", "m2", 2, "FREE_SLOT", "");

    assertThat(policy.violations()).isEmpty();
    assertThat(policy.lastRevision()).isEqualTo(revision);
  }

  private void happened(String type, String group, String member) {
    slot(type, group, member, 0, "REQUESTED");
  }

  private void revoked(String group, String member, int slot, String cause) {
    slot("LEASE_REVOKED", group, member, slot, cause);
  }

  private void ended(String group, String member, int slot) {
    slot("LEASE_ENDED", group, member, slot, "STOPPED");
  }

  private void slot(String type, String group, String member, int slot, String cause) {
    change(type, group, member, slot, cause, "", "");
  }

  private void host(String type, String host) {
    change(type, "", "", 0, "REQUESTED", "", host);
  }

  private void granted(String group, String member, int slot, String cause, String previous) {
    change(ObservedEvent.GRANT, group, member, slot, cause, previous, "");
  }

  private static GroupSpec failover(FailoverPolicy.Builder policy) {
    return GroupSpec.newBuilder().setFailover(policy).build();
  }

  private void started(String group, String member) {
    slot("LEASE_STARTED", group, member, 0, "");
  }

  private void lost(String group, String member, String cause) {
    slot("LEASE_ENDED", group, member, 0, cause);
  }

  private void failOver(String group, String from, String to) {
    lost(group, from, "SESSION_EXPIRED");
    granted(group, to, 0, "SESSION_EXPIRED", from);
    started(group, to);
  }

  private void waitPassed(String group, String kind) {
    emit("WAIT_PASSED", group, "", 0, "", Map.of("wait", kind), List.of(), 0);
  }

  /**
   * Ends the member's previous lease in the group {@code bounded}, and grants it a new one while
   * another candidate is at the given position.
   */
  private void grantWithPositions(String member, String rule, long position, long otherPosition) {
    slot("LEASE_ENDED", "bounded", member, 0, "STOPPED");

    emit(
        ObservedEvent.GRANT,
        "bounded",
        member,
        0,
        "FREE_SLOT",
        Map.of(),
        List.of(
            new ObservedEvent.Candidate(member, rule, position),
            new ObservedEvent.Candidate("m9", "NOT_FIRST", otherPosition)),
        0);
  }

  private void reportReadiness(String member, String readiness) {
    emit(
        "READINESS_CHANGED",
        "bounded",
        member,
        0,
        "",
        Map.of("readiness", readiness),
        List.of(),
        0);
  }

  private void startedAfter(String member, long position) {
    emit("LEASE_STARTED", "bounded", member, 0, "", Map.of(), List.of(), position);
  }

  private void change(
      String type,
      String group,
      String member,
      int slot,
      String cause,
      String previous,
      String host) {
    emit(
        type, group, member, slot, cause, Map.of("previous", previous, "host", host), List.of(), 0);
  }

  private void emit(
      String type,
      String group,
      String member,
      int slot,
      String cause,
      Map<String, String> details,
      List<ObservedEvent.Candidate> candidates,
      long position) {
    revision++;
    long session = member.hashCode();
    policy.onEvent(
        new ObservedEvent(
            revision,
            type,
            group,
            member,
            slot,
            revision,
            session,
            cause,
            details,
            candidates,
            position));
  }
}
