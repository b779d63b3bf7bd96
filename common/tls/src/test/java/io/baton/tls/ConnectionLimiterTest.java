package io.baton.tls;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ConnectionLimiterTest {
  @Test
  void anAddressAtItsLimitIsRejectedUntilOneOfItsConnectionsCloses() {
    ConnectionLimiter<Integer> limiter = new ConnectionLimiter<>(1, 10);
    assertThat(limiter.enter("a", 1)).isEmpty();
    assertThat(limiter.enter("a", 2)).contains(2);
    assertThat(limiter.enter("b", 3)).isEmpty();
    assertThat(limiter.leave("a", 2)).isFalse();
    assertThat(limiter.leave("a", 1)).isTrue();
    assertThat(limiter.enter("a", 4)).isEmpty();
  }

  @Test
  void evictsTheOldestConnectionOfTheBusiestAddress() {
    ConnectionLimiter<Integer> limiter = new ConnectionLimiter<>(10, 3);
    assertThat(limiter.enter("quiet", 1)).isEmpty();
    assertThat(limiter.enter("busy", 2)).isEmpty();
    assertThat(limiter.enter("busy", 3)).isEmpty();
    assertThat(limiter.enter("busy", 4)).contains(2);
    assertThat(limiter.enter("late", 5)).contains(3);
  }
}
