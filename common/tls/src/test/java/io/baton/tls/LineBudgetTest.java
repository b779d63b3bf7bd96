package io.baton.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LineBudgetTest {
  @Test
  void theNextLineReportsHowManyLinesWereOmitted() {
    AtomicLong nanos = new AtomicLong();
    LineBudget budget = new LineBudget(nanos::get);
    assertThat(Stream.generate(() -> budget.admit("flood")).limit(80).flatMap(Optional::stream))
        .hasSize(50);

    nanos.set(1_000_000_000);
    assertThat(budget.admit("next")).contains("next omitted-before=30");
    assertThat(budget.admit("last")).contains("last");
  }
}
