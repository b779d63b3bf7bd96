package io.baton.coordinator.state.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Scenario;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests who tries next in failures that are too long for a transcript. */
final class RetriesTest {
  private static final String SHARDED = "mode=sharded slots=2";

  private final Scenario scenario = new Scenario();

  @ParameterizedTest
  @CsvSource({"0, c", "1, b"})
  void ifNoMemberIsFitEachIsTriedOnceWithinTheFlapBudget(int flapBudget, String last) {
    start("priority.a=5 flap-budget=" + flapBudget);
    play(join("b") + "; " + join("c"));
    play("conditions b g CHECK/FAILING; conditions c g CHECK/FAILING");
    play("conditions a g CHECK/FAILING");

    crashWithFailingCheck(3);
    assertThat(lease().member()).isEqualTo("a");
    crashWithFailingCheck(1);
    assertThat(lease().member()).isEqualTo("b");
    crashWithFailingCheck(12);
    assertThat(lease().member()).isEqualTo(last);
  }

  @Test
  void aFitMemberThatLoopsDoesNotYieldToAnUnfitOne() {
    start("");
    play(join("b") + "; conditions b g CHECK/FAILING");
    for (int i = 0; i < 5; i++) {
      play("conditions a g WORK/CRASHED; " + fail("a") + "; conditions a g NONE");
      assertThat(lease().member()).isEqualTo("a");
    }
  }

  @Test
  void aWarmProgramThatKeepsCrashingEndsItsOwnMarkOnlyOnce() {
    start("");
    play(join("b") + "; conditions a g NONE restarts=1; conditions a g NONE restarts=3");
    play("conditions a g CHECK/FAILING restarts=3; stopped a g; started b g");
    play("conditions a g NONE restarts=3");
    assertThat(member("a").record().tried()).isFalse();

    play(fail("b") + "; started a g; " + fail("a") + "; started a g");
    play("conditions a g CHECK/FAILING restarts=3; conditions a g NONE restarts=3");
    assertThat(member("a").record().tried()).isTrue();
  }

  @Test
  void aFailedMoveReturnsToAHolderThatHadJustRecovered() {
    start("");
    play(fail("a") + "; started a g; " + join("b") + "; switchover g; stopped a g; " + fail("b"));
    assertThat(lease().member()).isEqualTo("a");
  }

  @Test
  void aFailingHolderThatDoesNotAskForTheRoleYieldsToAStandbyThatDoesNotEither() {
    start("");
    play(join("b") + "; obstacle b g ROLE_NOT_REQUESTED; obstacle a g ROLE_NOT_REQUESTED");
    assertThat(lease().isLeaving()).isFalse();
    play("conditions a g SERVICE/FAILING");
    assertThat(lease().isLeaving()).isTrue();
    play("stopped a g");
    assertThat(lease().member()).isEqualTo("b");
  }

  @Test
  void aRevocationReachesAMarkedMember() {
    start("");
    play(join("b") + "; " + fail("a") + "; started b g; revoke g; stopped b g");
    assertThat(lease().member()).isEqualTo("a");
  }

  @Test
  void aSuccessorThatHangsYieldsEvenToAFormerHolderThatIsMarked() {
    start("");
    play(fail("a") + "; started a g unconfirmed=1; " + join("b") + "; switchover g; stopped a g");
    play("drain g a; started b g unconfirmed=1; conditions b g WORK/HUNG");
    assertThat(lease().isRevoked()).isTrue();
    play("stopped b g");
    assertThat(lease().member()).isEqualTo("a");
  }

  @Test
  void aSuccessorIsNotStoppedForASlotThatWouldNotReturn() {
    start("");
    play(fail("a") + "; started a g unconfirmed=1; " + join("b") + "; switchover g; stopped a g");
    play("drain g a; started b g unconfirmed=1; conditions b g CHECK/FAILING");

    assertThat(lease().member()).isEqualTo("b");
    assertThat(lease().isRevoked()).isFalse();
  }

  @Test
  void aFailingSuccessorYieldsToAFormerHolderOnWhichTheSlotHadRecovered() {
    start(SHARDED);
    play("started a g slot=1; " + fail("a") + "; started a g; drain g a; " + join("b"));
    play("stopped a g; started b g unconfirmed=1; conditions b g CHECK/FAILING");
    assertThat(lease().isRevoked()).isTrue();
    play("stopped b g");
    assertThat(lease().member()).isEqualTo("a");
  }

  @Test
  void theRaiseGivesTheMarksOfAFailingSlotAnEnd() {
    play("level 6");
    failSlotOnBothMembers();
    play("raise; " + fail("b") + "; over g RETRY of=a; over g SLOT_BACKOFF number=0");
    assertThat(lease().member()).isEqualTo("a");
  }

  @Test
  void afterARestoreAFailingSlotIsTriedOnEachMemberAgain() {
    failSlotOnBothMembers();
    play("backup; lose-cluster; restore seconds=1; " + join("a") + "; " + join("b"));
    play("over - RESTORE");
    String first = lease().member();
    play(fail(first) + "; over g SLOT_BACKOFF number=0");
    assertThat(lease().member()).isNotEqualTo(first);
  }

  @Test
  void restartsFromBeforeTheRaiseAreNoCrashLoop() {
    play("level 6");
    start("");
    play(join("b") + "; raise; conditions b g NONE restarts=9");
    assertThat(member("b").trackRecord().isLooping()).isFalse();
  }

  /** Lets slot 0 fail on a, and then on b, where it is due its next try. */
  private void failSlotOnBothMembers() {
    play("create g set.GATHER=1000 cool-down=0 " + SHARDED + "; " + join("a") + "; " + join("b"));
    play("over g GATHER; started a g; started b g slot=1; " + fail("a"));
    play("ready a g SYNCING; " + fail("b") + "; ready a g READY");
  }

  private void crashWithFailingCheck(int times) {
    for (int i = 0; i < times; i++) {
      String id = lease().member();
      play("conditions " + id + " g CHECK/FAILING,WORK/CRASHED; " + fail(id));
      play("conditions " + id + " g CHECK/FAILING");
    }
  }

  private void start(String spec) {
    play("create g set.GATHER=0 cool-down=0 " + spec + "; " + join("a") + "; started a g");
  }

  private static String join(String id) {
    return "open %1$s; join %1$s g %1$s READY releases=1".formatted(id);
  }

  private static String fail(String id) {
    return "lapsed %1$s g because=SERVICE_FAILED; stopped %1$s g".formatted(id);
  }

  private void play(String commands) {
    for (String command : commands.split("; ", -1)) {
      assertThat(scenario.continueWith("> " + command.strip())).doesNotContain("refused");
    }
  }

  private Group group() {
    return scenario.state().requireGroup("g");
  }

  private Member member(String id) {
    return Objects.requireNonNull(group().member(id));
  }

  private Lease lease() {
    return Objects.requireNonNull(group().lease(0));
  }
}
