package io.baton.agent.internal.protocol.time;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NanoTimesTest {
  @Test
  void leaseHoldersRenewFiveTimesPerTtlAndOtherMembersThreeTimes() {
    assertThat(keepAliveMillis(3_000, true)).isEqualTo(600);
    assertThat(keepAliveMillis(3_000, false)).isEqualTo(1_000);
  }

  @Test
  void theKeepaliveIntervalIsAtMostTwoSeconds() {
    assertThat(keepAliveMillis(60_000, true)).isEqualTo(2_000);
    assertThat(keepAliveMillis(60_000, false)).isEqualTo(2_000);
  }

  /**
   * A member without a lease renews half a second before the leader would consider it late. A short
   * TTL leaves no room for that.
   */
  @Test
  void aShortTtlIsRenewedAsIfALeaseWereHeld() {
    assertThat(keepAliveMillis(2_000, false)).isEqualTo(500);
    assertThat(keepAliveMillis(1_000, false)).isEqualTo(200);
  }

  @Test
  void theConnectTimeoutDoesNotDependOnHoldingALease() {
    assertThat(NanoTimes.defaultTiming(5_000, false).connectTimeout())
        .isEqualTo(NanoTimes.defaultTiming(5_000, true).connectTimeout());
  }

  private static long keepAliveMillis(long ttlMillis, boolean holdsLeases) {
    return NanoTimes.defaultTiming(ttlMillis, holdsLeases).keepAlive() / NanoTimes.MILLI;
  }
}
