package io.baton.testing.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.checks.KeepsRunning.Exemption;
import io.baton.testing.checks.KeepsWrites.Copy;
import io.baton.testing.checks.RunsOnce.Period;
import io.baton.testing.checks.RunsOnce.Revocation;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Verifies each check on both sides of its limit. */
final class ChecksTest {
  @Test
  void workUnderAnOlderEpochMustEndBeforeTheNewerBegins() {
    Period newer = new Period("b", 8, 100, 200);

    assertThat(RunsOnce.checkExclusion("g#0", newer, new Period("a", 7, 0, 105), 5)).isEmpty();
    assertThat(RunsOnce.checkExclusion("g#0", newer, new Period("a", 7, 0, 106), 5))
        .contains("a under epoch 7 and b under epoch 8 were active for g#0 at the same time");
    assertThat(RunsOnce.checkExclusion("g#0", new Period("a", 7, 300, 400), newer, 5)).isPresent();
  }

  @Test
  void workThatIgnoresItsLeaseMayOverlapOnlyAfterAFailureOrAnOrder() {
    assertThat(overlapsAfter(Revocation.NONE)).isEmpty();
    assertThat(overlapsAfter(new Revocation("UNHEALTHY", ""))).isEmpty();
    assertThat(overlapsAfter(new Revocation("DRAINED", "REQUESTED"))).isEmpty();
    assertThat(overlapsAfter(new Revocation("DRAINED", "DEADLINE_PASSED"))).isPresent();
    assertThat(overlapsAfter(new Revocation("DRAINED", "STOPPED"))).isPresent();
    assertThat(overlapsAfter(new Revocation("RESIGNED", "RESIGNED"))).isPresent();
  }

  private static Optional<String> overlapsAfter(Revocation end) {
    return RunsOnce.checkStop(
        "g#0", new Period("a", 7, 0, 150), end, new Period("b", 8, 100, 200), 0);
  }

  @Test
  void anEpochBelongsToOneMember() {
    Period first = new Period("a", 7, 0, 10);

    assertThat(RunsOnce.checkExclusion("g#0", first, new Period("a", 7, 5, 20), 0)).isEmpty();
    assertThat(RunsOnce.checkExclusion("g#0", first, new Period("b", 7, 50, 60), 0)).isPresent();
  }

  @Test
  void aGrantNeedsAHigherEpochAndAWriteAtLeastTheSame() {
    assertThat(RunsOnce.checkGrant(8, 7)).isEmpty();
    assertThat(RunsOnce.checkGrant(7, 7)).isPresent();
    assertThat(RunsOnce.checkAcceptedWrite("g#0", 7, 7)).isEmpty();
    assertThat(RunsOnce.checkAcceptedWrite("g#0", 6, 7)).isPresent();
  }

  @Test
  void aPromotedCopyLacksNoMoreThanIsAllowedOrThanARival() {
    Copy promoted = new Copy("a", 3);

    assertThat(KeepsWrites.checkLoss(promoted, 3)).isEmpty();
    assertThat(KeepsWrites.checkLoss(promoted, 2)).isPresent();
    assertThat(KeepsWrites.checkRival(promoted, new Copy("b", 3))).isEmpty();
    assertThat(KeepsWrites.checkRival(promoted, new Copy("b", 2))).isPresent();
  }

  @Test
  void aStallExcusesALostRoleOnlyTogetherWithAnotherCircumstance() {
    Set<Exemption> ttlChange = Set.of(Exemption.STALL_WITH_TTL_CHANGE);

    assertThat(KeepsRunning.findExemption(Set.of(), true)).isEmpty();
    assertThat(KeepsRunning.findExemption(ttlChange, false)).isEmpty();
    assertThat(KeepsRunning.findExemption(ttlChange, true)).isPresent();
    assertThat(KeepsRunning.findExemption(Set.of(Exemption.UNHEALTHY_HOLDER), false)).isPresent();
  }

  @Test
  void aFailoverTakesTwoTtlsAndAtMostThreeGracePeriods() {
    Duration ttl = Duration.ofSeconds(5);
    Duration grace = ComesBack.gracePeriod(ttl, Duration.ofSeconds(1));

    assertThat(ComesBack.failoverLimit(ttl, grace, 0)).hasSeconds(10);
    assertThat(ComesBack.failoverLimit(ttl, grace, 9)).hasMillis(17_500);
    assertThat(ComesBack.gracePeriod(ttl, Duration.ofSeconds(3))).isEqualTo(ttl);
  }
}
