package io.baton.agent.internal.witness;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LongestTtlTest {
  @Test
  void theLongestTtlFallsOnlyWhenNoGroupHasItAnyMore() {
    LongestTtl ttl = new LongestTtl();
    ttl.put("a", 5_000);
    ttl.put("b", 60_000);
    ttl.put("c", 60_000);

    ttl.remove("b");
    assertThat(ttl.millis()).isEqualTo(60_000);
    ttl.put("c", 3_000);
    assertThat(ttl.millis()).isEqualTo(5_000);
  }
}
