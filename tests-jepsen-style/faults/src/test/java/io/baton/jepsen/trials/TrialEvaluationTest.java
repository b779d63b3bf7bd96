package io.baton.jepsen.trials;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class TrialEvaluationTest {
  private static final double QUIET = 1;
  private static final double BUSY = 80;

  @Test
  void timesWithinTheBoundsPass() {
    TrialEvaluation evaluation = evaluate(new TimeBounds(100, 200, 1), 90, 100, 180);

    assertThat(evaluation.exitStatus()).isEqualTo(Experiment.PASSED);
  }

  @Test
  void aMedianAboveItsBoundIsAFailure() {
    assertThat(evaluate(TimeBounds.median(100), 90, 101, 180).exitStatus())
        .isEqualTo(Experiment.FAILED);
  }

  @Test
  void theMedianOfAnEvenNumberLiesBetweenTheTwoInTheMiddle() {
    assertThat(evaluate(TimeBounds.median(100), 90, 110).exitStatus()).isEqualTo(Experiment.PASSED);
    assertThat(evaluate(TimeBounds.median(99), 90, 110).exitStatus()).isEqualTo(Experiment.FAILED);
  }

  @Test
  void oneTimeAboveTheMaximumIsAFailure() {
    assertThat(evaluate(TimeBounds.maximum(200), 1, 2, 201).exitStatus())
        .isEqualTo(Experiment.FAILED);
  }

  @Test
  void theSameHandoverTimePassesWithASlowBaselineAndFailsWithAFastOne() {
    double handover = 10.0 * TimeBounds.BASELINES_PER_HANDOVER;
    TrialEvaluation slow = evaluate(TimeBounds.median(0), handover);
    slow.addBaseline(List.of(1.0, 10.0, 11.0));
    TrialEvaluation fast = evaluate(TimeBounds.median(0), handover);
    fast.addBaseline(List.of(1.0, 9.0, 500.0));

    assertThat(slow.exitStatus()).isEqualTo(Experiment.PASSED);
    assertThat(fast.exitStatus()).isEqualTo(Experiment.FAILED);
  }

  @Test
  void theAllowanceForEachHandoverIsAddedToTheWait() {
    TimeBounds bounds = TimeBounds.maximum(1_000).withHandovers(3);

    assertThat(bounds.maximumMillis(2)).isEqualTo(1_000 + 6.0 * TimeBounds.BASELINES_PER_HANDOVER);
    assertThat(bounds.medianMillis(2)).isInfinite();
  }

  @Test
  void aTimeMeasuredOnABusyMachineDoesNotCount() {
    TrialEvaluation evaluation = evaluate(TimeBounds.maximum(200), 1, 2, 3);
    evaluation.add(time(5_000), BUSY);

    assertThat(evaluation.exitStatus()).isEqualTo(Experiment.PASSED);
  }

  @Test
  void aWarmUpDoesNotCount() {
    TrialEvaluation evaluation = new TrialEvaluation(TimeBounds.maximum(200));
    String line = evaluation.addWarmUp(time(5_000), BUSY);
    evaluation.add(time(1), QUIET);

    assertThat(line).startsWith("warm-up 1 ").contains("not counted");
    assertThat(evaluation.exitStatus()).isEqualTo(Experiment.PASSED);
  }

  @Test
  void aViolationDuringAWarmUpCounts() {
    TrialEvaluation evaluation = new TrialEvaluation(TimeBounds.NONE);
    String line = evaluation.addWarmUp(new TrialResult(1, "", List.of("two were active")), QUIET);

    assertThat(evaluation.exitStatus()).isEqualTo(Experiment.FAILED);
    assertThat(evaluation.summary()).contains("VIOLATION in warm-up 1: two were active");
    assertThat(line).contains("VIOLATION: two were active");
  }

  @Test
  void withFewerThanThreeQuartersCountedThereIsNoVerdictOnTimes() {
    TrialEvaluation evaluation = evaluate(TimeBounds.maximum(200), 1, 2_000);
    evaluation.add(time(1), BUSY);

    assertThat(evaluation.exitStatus()).isEqualTo(Experiment.TOO_BUSY);
    assertThat(evaluation.summary()).contains("machine too busy to judge");
  }

  @Test
  void aViolationIsAFailureEvenOnABusyMachine() {
    TrialEvaluation evaluation = new TrialEvaluation(TimeBounds.NONE);
    String line = evaluation.add(new TrialResult(1, "", List.of("two were active")), BUSY);

    assertThat(evaluation.exitStatus()).isEqualTo(Experiment.FAILED);
    assertThat(line).contains("VIOLATION: two were active");
  }

  private static TrialEvaluation evaluate(TimeBounds bounds, double... millis) {
    TrialEvaluation evaluation = new TrialEvaluation(bounds);
    for (double each : millis) {
      evaluation.add(time(each), QUIET);
    }
    return evaluation;
  }

  private static TrialResult time(double millis) {
    return new TrialResult(millis, "", List.of());
  }
}
