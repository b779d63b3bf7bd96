package io.baton.jepsen.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FailoverTest {
  @Test
  void aHandoverAfterThePredecessorsLastCommitIsClean() {
    Failover failover =
        of(Step.SIGTERM_DURING_JOB, 0, write("a", "job", 0, 10), write("b", "kafka", 11, 12));

    assertThat(new Outcome(List.of(failover), 1, 0, 0).isClean()).isTrue();
    assertThat(new Outcome(List.of(failover), 1, 1, 0).isClean()).isFalse();
    assertThat(new Outcome(List.of(failover), 1, 0, 1).isClean()).isFalse();
  }

  @Test
  void commitOrderDecidesWhatIsSupersededRegardlessOfTimestamps() {
    Failover failover =
        of(Step.SIGSTOP_DURING_JOB, 0, write("b", "jms", 5, 6), write("a", "job", 0, 1));

    assertThat(failover.supersededWrites()).isEqualTo(1);
    assertThat(new Outcome(List.of(failover), 1, 0, 0).isClean()).isFalse();
  }

  @Test
  void transactionsOverlapAlthoughTheyCommitInTheRightOrder() {
    Failover failover = of(Step.SWITCHOVER, 0, write("a", "jms", 0, 10), write("b", "jms", 7, 12));

    assertThat(failover.supersededWrites()).isZero();
    assertThat(failover.overlap()).isEqualTo(Duration.ofSeconds(3));
    assertThat(failover.overlapsAlthoughPlanned()).isTrue();
  }

  @Test
  void onlyAnUnplannedFailoverMayRollWorkBackOrTakeTheJobOver() {
    Write first = write("a", "job", 0, 1);
    Write resumed = write("b", "job", 2, 3);

    assertThat(of(Step.SIGTERM_DURING_JOB, 1, first).overlapsAlthoughPlanned()).isTrue();
    assertThat(of(Step.SIGTERM_DURING_JOB, 0, first, resumed).overlapsAlthoughPlanned()).isTrue();
    assertThat(of(Step.SIGKILL_DURING_JOB, 1, first, resumed).overlapsAlthoughPlanned()).isFalse();
  }

  @Test
  void theControlMustTriggerEveryDetector() {
    Failover planned = of(Step.SIGTERM, 0, write("a", "jms", 0, 10), write("b", "jms", 7, 12));
    Failover frozen =
        of(Step.SIGSTOP_DURING_JOB, 0, write("b", "jms", 5, 6), write("a", "job", 0, 7));

    assertThat(new Outcome(List.of(planned, frozen), 9, 1, 0).showsAllDamage()).isTrue();
    assertThat(new Outcome(List.of(planned, frozen), 9, 0, 0).showsAllDamage()).isFalse();
    assertThat(new Outcome(List.of(planned), 9, 1, 0).showsAllDamage()).isFalse();
    assertThat(new Outcome(List.of(frozen), 9, 1, 0).showsAllDamage()).isFalse();
  }

  private static Failover of(Step step, long rolledBack, Write... writes) {
    return new Failover(step, "a", List.of(writes), rolledBack);
  }

  private static Write write(String writer, String work, int beganSecond, int committedSecond) {
    return new Write(
        writer, work, Instant.ofEpochSecond(beganSecond), Instant.ofEpochSecond(committedSecond));
  }
}
