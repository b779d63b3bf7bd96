package io.baton.jepsen.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FailoverWritesTest {
  @Test
  void aHandoverAfterThePredecessorsLastCommitIsClean() {
    FailoverWrites failover =
        of(
            FailoverStep.SIGTERM_DURING_JOB,
            0,
            write("a", "job", 0, 10),
            write("b", "kafka", 11, 12));

    assertThat(new SpringTrialResult(List.of(failover), 1, 0, 0).isClean()).isTrue();
    assertThat(new SpringTrialResult(List.of(failover), 1, 1, 0).isClean()).isFalse();
    assertThat(new SpringTrialResult(List.of(failover), 1, 0, 1).isClean()).isFalse();
  }

  @Test
  void commitOrderDecidesWhatIsSupersededRegardlessOfTimestamps() {
    FailoverWrites failover =
        of(FailoverStep.SIGSTOP_DURING_JOB, 0, write("b", "jms", 5, 6), write("a", "job", 0, 1));

    assertThat(failover.supersededWrites()).isEqualTo(1);
    assertThat(new SpringTrialResult(List.of(failover), 1, 0, 0).isClean()).isFalse();
  }

  @Test
  void transactionsOverlapAlthoughTheyCommitInTheRightOrder() {
    FailoverWrites failover =
        of(FailoverStep.SWITCHOVER, 0, write("a", "jms", 0, 10), write("b", "jms", 7, 12));

    assertThat(failover.supersededWrites()).isZero();
    assertThat(failover.overlap()).isEqualTo(Duration.ofSeconds(3));
    assertThat(failover.overlapsAlthoughPlanned()).isTrue();
  }

  @Test
  void onlyAnUnplannedFailoverMayRollWorkBackOrTakeTheJobOver() {
    BalanceWrite first = write("a", "job", 0, 1);
    BalanceWrite resumed = write("b", "job", 2, 3);

    assertThat(of(FailoverStep.SIGTERM_DURING_JOB, 1, first).overlapsAlthoughPlanned()).isTrue();
    assertThat(of(FailoverStep.SIGTERM_DURING_JOB, 0, first, resumed).overlapsAlthoughPlanned())
        .isTrue();
    assertThat(of(FailoverStep.SIGKILL_DURING_JOB, 1, first, resumed).overlapsAlthoughPlanned())
        .isFalse();
  }

  @Test
  void theControlMustTriggerEveryDetector() {
    FailoverWrites planned =
        of(FailoverStep.SIGTERM, 0, write("a", "jms", 0, 10), write("b", "jms", 7, 12));
    FailoverWrites frozen =
        of(FailoverStep.SIGSTOP_DURING_JOB, 0, write("b", "jms", 5, 6), write("a", "job", 0, 7));

    assertThat(new SpringTrialResult(List.of(planned, frozen), 9, 1, 0).showsAllDamage()).isTrue();
    assertThat(new SpringTrialResult(List.of(planned, frozen), 9, 0, 0).showsAllDamage()).isFalse();
    assertThat(new SpringTrialResult(List.of(planned), 9, 1, 0).showsAllDamage()).isFalse();
    assertThat(new SpringTrialResult(List.of(frozen), 9, 1, 0).showsAllDamage()).isFalse();
  }

  private static FailoverWrites of(FailoverStep step, long rolledBack, BalanceWrite... writes) {
    return new FailoverWrites(step, "a", List.of(writes), rolledBack);
  }

  private static BalanceWrite write(
      String writer, String work, int beganSecond, int committedSecond) {
    return new BalanceWrite(
        writer, work, Instant.ofEpochSecond(beganSecond), Instant.ofEpochSecond(committedSecond));
  }
}
