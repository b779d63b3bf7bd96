package io.baton.agent.internal.protocol.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import org.junit.jupiter.api.Test;

final class ConditionTableTest {
  @Test
  void aConditionThatManySlotsShareHidesNoOther() {
    ConditionTable table = new ConditionTable();
    for (int slot = 0; slot < 100; slot++) {
      table.setIf("grant " + slot, true, Source.WORK, Kind.UNCHECKED, "no signs of progress");
    }

    table.setIf("stop", true, Source.STOP, Kind.HUNG, "still running");

    assertThat(table.all()).extracting(Condition::source).containsExactly(Source.WORK, Source.STOP);
  }
}
