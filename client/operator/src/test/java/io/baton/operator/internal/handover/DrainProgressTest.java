package io.baton.operator.internal.handover;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.Move;
import io.baton.proto.v1.MoveOutcome;
import org.junit.jupiter.api.Test;

class DrainProgressTest {
  private static final DrainRequest PARALLEL =
      DrainRequest.newBuilder().setHost("db1").setParallel(20).build();

  @Test
  void theSuggestedRetryKeepsTheNumberOfParallelGroups() {
    CommandFailure failure =
        new DrainProgress(null, PARALLEL, line -> {})
            .failure(Move.newBuilder().setOutcome(MoveOutcome.MOVE_OUTCOME_ABORTED).build());

    assertThat(failure.lines()).contains("to try again: baton drain --host db1 --parallel 20");
  }

  @Test
  void forcingKeepsTheNumberOfParallelGroupsAndAbortingOmitsIt() {
    assertThat(DrainProgress.options(PARALLEL))
        .isEqualTo(
            "to force: baton drain --host db1 --parallel 20 --force;"
                + " to abort: baton drain --host db1 --abort");
  }
}
