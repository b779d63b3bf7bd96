package io.baton.files.internal.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DetailCodesTest {

  @ParameterizedTest
  @ValueSource(strings = {"", "no reply", "stalled: replica is behind", "stuck: x", "unwatched"})
  void theTextDoesNotChangeTheReadinessOrAHangOnTheWayThroughLevelSix(String text) {
    for (Source source : Source.values()) {
      for (Kind kind : Kind.values()) {
        List<Condition> sent = List.of(new Condition(source, kind, text));
        Fitness before = Fitness.of(sent);

        Fitness after =
            Fitness.of(
                DetailCodes.conditionsOf(
                    before.isReady(), before.isUnhealthy(), DetailCodes.detailOf(sent)));

        assertThat(before.isReady() ? after.isReady() : after == before)
            .as("%s arrives as %s", sent, after)
            .isTrue();
      }
    }
  }
}
