package io.baton.jepsen.uptime;

import static io.baton.jepsen.uptime.WrittenFaults.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.checker.ActiveIntervals;
import io.baton.jepsen.checker.SlotName;
import io.baton.jepsen.uptime.HolderFailure.Kind;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.GroupSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Member m of group g fails at 100 s, and s is its successor. The TTL is 5 s, so the limit with the
 * margin is 12 s. The cluster last recovered at 80 s, and n1 leads.
 */
final class FailoverCheckerTest {

  private final ActiveIntervals work = new ActiveIntervals(0);
  private final FailureLog failures = new FailureLog();
  private final GroupSpec.Builder spec = GroupSpec.newBuilder();
  private Map<Integer, Long> epochs = Map.of(0, 1L);
  private int coordinators = 3;

  /** The term in each second, or 0 if there is no leader. */
  private IntUnaryOperator term = second -> 1;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DEAD    | 112 | on time |
          DEAD    | 113 | late    |
          FROZEN  | 113 | late    | FROZEN m 100 150
          REVOKED | 113 | late    | BUSY m 100 150
          FAILED  | 113 | late    | CUT m-n1 99 150, CUT m-n3 99 150, CUT n1-n2 99 150
          DEAD    | 113 | late    | API_BLOCKED n1-n2 99 150, API_BLOCKED n1-n3 99 150
          DEAD    | 113 | late    | DOWN n2 90 150, STARVED n2 90 150, UNREADY m 100 105
          DEAD    | 113 | late    | STALLING n3 90 150, OVERRIDE other 90 150, TTL_CHANGE other 105 105
          DEAD    | 113 | late    | CUT s-n2 90 150, LOSSY other 90 150, UNREADY other 90 150
          HUNG    | 115 | on time |
          HUNG    | 116 | late    |
          ILL     | 120 | on time | BUSY m 103 111
          ILL     | 125 | late    | BUSY m 103 111
          DEAD    | 120 | on time | STARVED n1 102 110
          DEAD    | 125 | late    | STARVED n1 102 110
          DEAD    | 140 | on time | STARVED s 100 150
          DEAD    | 130 | on time | STALLING n1 90 120
          DEAD    | 140 | late    | STALLING n1 90 120
          DEAD    | 120 | on time | DOWN n2 90 110
          DEAD    | 120 | on time | CUT m-n1 90 110
          DEAD    | 120 | on time | TTL_CHANGE g 108 108
          DEAD    | 140 | late    | UNREADY s 90 120
          DEAD    | 140 | log may stall           | DOWN n2 90 150, RAFT_BLOCKED n1-n3 90 150
          DEAD    | 140 | log may stall           | DOWN n2 85 90, DOWN n3 95 150, API_BLOCKED n1-n2 89 150
          DEAD    | 140 | successor not ready     | UNREADY s 105 150
          DEAD    | 140 | successor not ready     | BUSY s 105 150
          DEAD    | 140 | successor not ready     | CUT s-n1 105 150
          DEAD    | 140 | rule may forbid         | OVERRIDE g 105 150
          DEAD    | 140 | delayed requests        | LOSSY m 90 150
          DEAD    | 140 | change of voters or ttl | CHANGING_VOTER n2 105 150
          DEAD    |  99 | needed no failover      |
          """)
  void exemptsOnlyWhatTheManualStates(Kind kind, int replacedAt, String outcome, String faults) {
    write(0, 2, replacedAt);

    assertThat(outcome(kind, Objects.requireNonNullElse(faults, ""))).isEqualTo(outcome);
  }

  @Test
  void aFailureWithoutASuccessorIsReportedOnceWhenItBecomesLate() {
    FailoverChecker checker = fail(Kind.DEAD, "");

    assertThat(checker.judge(110 * SECOND)).isEmpty();
    assertThat(checker.judgedCount()).isZero();
    assertThat(checker.judge(120 * SECOND))
        .singleElement()
        .matches(Verdict::violation)
        .extracting(Verdict::text)
        .asString()
        .contains("g/m was dead", "limit of 12000");
    assertThat(checker.judge(130 * SECOND)).isEmpty();
    assertThat(checker.judgedCount()).isOne();
  }

  @Test
  void anExemptFailureDoesNotCountAsJudged() {
    write(0, 2, 105);
    FailoverChecker checker = fail(Kind.DEAD, "OVERRIDE g 90 150");

    assertThat(checker.judge(150 * SECOND)).singleElement().matches(each -> !each.violation());
    assertThat(checker.judgedCount()).isZero();
    assertThat(checker.failoverCount()).isOne();
  }

  @Test
  void aHolderThatRecoversInTimeNeedsNoSuccessor() {
    FailoverChecker checker = checker("");
    failures.record(failure(Kind.ILL), () -> false);
    failures.poll(110 * SECOND);

    assertThat(checker.judge(150 * SECOND)).hasSize(1);
    assertThat(checker.outcomes()).containsOnlyKeys("needed no failover");
    assertThat(checker.failoverCount()).isZero();
  }

  @Test
  void everySlotOfTheHolderNeedsWorkUnderANewerEpoch() {
    epochs = Map.of(0, 1L, 1, 2L);
    write(0, 3, 105);
    write(1, 2, 105);

    assertThat(outcome(Kind.DEAD, "")).isEqualTo("late");
  }

  @ParameterizedTest
  @CsvSource({"119, on time", "120, late"})
  void onlyThreeChangesOfTheLeaderAddAGracePeriod(int replacedAt, String outcome) {
    term = second -> second;
    write(0, 2, replacedAt);

    assertThat(outcome(Kind.DEAD, "")).isEqualTo(outcome);
  }

  @Test
  void theTimeWithoutALeaderDoesNotCount() {
    term = second -> second > 102 && second < 130 ? 0 : 1;
    write(0, 2, 135);

    assertThat(outcome(Kind.DEAD, "")).isEqualTo("on time");
  }

  @ParameterizedTest
  @CsvSource({"'DOWN n2 90 150', late", "'DOWN n2 90 150, DOWN n3 90 150', log may stall"})
  void fiveCoordinatorsCommitWithoutTwo(String faults, String outcome) {
    coordinators = 5;
    write(0, 2, 140);

    assertThat(outcome(Kind.DEAD, faults + ", CUT n1-n5 90 150")).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({"ILL, on time", "FAILED, late"})
  void onlyAnUnhealthyHolderWaitsForACoolDown(Kind kind, String outcome) {
    write(0, 1, 99);
    write(0, 2, 115);

    assertThat(outcome(kind, "")).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({"115, '', on time", "116, '', late", "140, UNREADY s 85 90, rule may forbid"})
  void lockDelayAndThePeersRulesApply(int replacedAt, String faults, String outcome) {
    spec.getFailoverBuilder()
        .setLockDelayMillis(1_000)
        .setOnCoordinatorLoss(CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE);
    write(0, 2, replacedAt);

    assertThat(outcome(Kind.DEAD, faults)).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({
    "FAILED, ILL, 140, successors were tried",
    "ILL, ILL, 140, late",
    "DEAD, ILL, 140, late",
    "FAILED, HUNG, 116, late",
    "FAILED, FAILED, 116, on time",
    "FAILED, FAILED, 117, late"
  })
  void aSuccessorThatHasFailedIsPassedOver(
      Kind earlier, Kind kind, int replacedAt, String outcome) {
    HolderFailure.Holder successor = new HolderFailure.Holder("s", "g", spec.build(), List.of("m"));
    failures.record(new HolderFailure(earlier, successor, Map.of(), 60 * SECOND, 0), () -> false);
    failures.poll(70 * SECOND);
    write(0, 2, replacedAt);
    FailoverChecker checker = fail(kind, "");

    assertThat(checker.judge(190 * SECOND).getLast().toString()).contains(": " + outcome);
  }

  private void write(int slot, long epoch, int second) {
    work.recordActive(new SlotName("g", slot), "writer", epoch, second * SECOND);
  }

  private String outcome(Kind kind, String faults) {
    FailoverChecker checker = fail(kind, faults);
    assertThat(checker.judge(190 * SECOND)).hasSize(1);
    return String.join(", ", checker.outcomes().keySet());
  }

  private FailoverChecker fail(Kind kind, String faults) {
    failures.record(failure(kind), () -> true);
    return checker(faults);
  }

  private HolderFailure failure(Kind kind) {
    HolderFailure.Holder holder = new HolderFailure.Holder("m", "g", spec.build(), List.of("s"));
    return new HolderFailure(kind, holder, epochs, 100 * SECOND, 80 * SECOND);
  }

  private FailoverChecker checker(String faults) {
    LeaderSightings leaders = new LeaderSightings();
    for (int second = 0; second < WrittenFaults.SECONDS; second++) {
      if (term.applyAsInt(second) > 0) {
        leaders.record(second * SECOND, "n1", term.applyAsInt(second));
      }
    }
    return new FailoverChecker(
        WrittenFaults.parse(faults, coordinators),
        failures,
        leaders,
        work,
        group -> Duration.ofSeconds(5));
  }
}
