package io.baton.tls;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ConnectionLimiterTest {
  @Test
  void anAddressThatHasEnoughGetsAnotherOnlyWhenOneHasLeft() {
    ConnectionLimiter<Integer> crowd = new ConnectionLimiter<>(1, 10);
    assertThat(crowd.enter("a", 1)).isEmpty();
    assertThat(crowd.enter("a", 2)).contains(2);
    assertThat(crowd.enter("b", 3)).isEmpty();
    assertThat(crowd.leave("a", 2)).isFalse();
    assertThat(crowd.leave("a", 1)).isTrue();
    assertThat(crowd.enter("a", 4)).isEmpty();
  }

  @Test
  void oneAddressCrowdsOutOnlyItself() {
    ConnectionLimiter<Integer> crowd = new ConnectionLimiter<>(10, 3);
    assertThat(crowd.enter("quiet", 1)).isEmpty();
    assertThat(crowd.enter("busy", 2)).isEmpty();
    assertThat(crowd.enter("busy", 3)).isEmpty();
    assertThat(crowd.enter("busy", 4)).contains(2);
    assertThat(crowd.enter("late", 5)).contains(3);
  }
}
