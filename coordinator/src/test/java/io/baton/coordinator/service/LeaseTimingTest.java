package io.baton.coordinator.service;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.spec.GroupSpec;
import org.junit.jupiter.api.Test;

/** Tests the timeouts and intervals that are derived from a TTL. */
final class LeaseTimingTest {
  @Test
  void rule7_expiryIsTheTtlPlusTheDriftBound() {
    assertThat(new LeaseTiming(10).expiry(5_000)).isEqualTo(MILLISECONDS.toNanos(5_050));
    assertThat(new LeaseTiming(0).expiry(1_000)).isEqualTo(MILLISECONDS.toNanos(1_000));
  }

  @Test
  void keepalivesComeFiveTimesATtlAndAtLeastEveryTwoSeconds() {
    assertThat(LeaseTiming.keepalive(ttl(1_000))).isEqualTo(MILLISECONDS.toNanos(200));
    assertThat(LeaseTiming.keepalive(ttl(60_000))).isEqualTo(MILLISECONDS.toNanos(2_000));
  }

  @Test
  void whoHoldsNoLeaseRenewsThreeTimesATtlAndAtLeastEveryTwoSeconds() {
    assertThat(LeaseTiming.slowestKeepalive(ttl(3_000), false))
        .isEqualTo(MILLISECONDS.toNanos(1_000));
    assertThat(LeaseTiming.slowestKeepalive(ttl(60_000), false))
        .isEqualTo(MILLISECONDS.toNanos(2_000));
  }

  @Test
  void rule9_graceIsTwoKeepalivesAndHalfASecondAndNeverMoreThanTheTtl() {
    assertThat(LeaseTiming.grace(ttl(5_000), true)).isEqualTo(MILLISECONDS.toNanos(2_500));
    assertThat(LeaseTiming.grace(ttl(60_000), true)).isEqualTo(MILLISECONDS.toNanos(4_500));
    assertThat(LeaseTiming.grace(ttl(1_000), true)).isEqualTo(MILLISECONDS.toNanos(900));
    assertThat(LeaseTiming.grace(ttl(500), true)).isEqualTo(MILLISECONDS.toNanos(500));
    assertThat(LeaseTiming.grace(ttl(3_000), false)).isEqualTo(MILLISECONDS.toNanos(2_500));
  }

  @Test
  void aSpecMaySayHowOftenItsMembersRenew() {
    GroupSpec seldom = GroupSpec.DEFAULT.withTtlMillis(30_000).withKeepaliveMillis(6_000);

    assertThat(LeaseTiming.keepalive(seldom)).isEqualTo(MILLISECONDS.toNanos(6_000));
    assertThat(LeaseTiming.slowestKeepalive(seldom, true)).isEqualTo(MILLISECONDS.toNanos(6_000));
    assertThat(LeaseTiming.grace(seldom, true)).isEqualTo(MILLISECONDS.toNanos(12_500));
  }

  private static GroupSpec ttl(long millis) {
    return GroupSpec.DEFAULT.withTtlMillis(millis);
  }

  @Test
  void rule1_renewalsGatherForAPartOfTheTtlAndNotForLong() {
    assertThat(LeaseTiming.gather(1_000)).isEqualTo(MILLISECONDS.toNanos(40));
    assertThat(LeaseTiming.gather(60_000)).isEqualTo(MILLISECONDS.toNanos(100));
  }

  @Test
  void theSafeTtlIsThreeAndAHalfSecondsByDefault() {
    assertThat(new CoreSettings("x", "a", 600, 10).safeTtlMillis()).isEqualTo(3_500);
  }
}
