package io.baton.run.address;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AddressLifetimeTest {
  private static final long MILLI = 1_000_000;
  private static final long NOW = 123_456 * MILLI;

  @Test
  void aLifetimeThatIsSetAtTheLastMomentStillExpiresBeforeTheDeadline() {
    for (long millis = 2_700; millis < 60_000; millis += 37) {
      long deadline = NOW + millis * MILLI;
      AddressLifetime lifetime = AddressLifetime.before(deadline, NOW).orElseThrow();

      assertThat(lifetime.seconds()).isBetween(1, 10);
      assertThat(lifetime.setByNanos() - NOW).isGreaterThanOrEqualTo(500 * MILLI);
      assertThat(lifetime.setByNanos() + (lifetime.seconds() * 1_000L + 1_200) * MILLI)
          .isLessThanOrEqualTo(deadline);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {-60_000, 0, 1_700, 2_699})
  void thereIsNoLifetimeCloseToTheDeadline(long millis) {
    assertThat(AddressLifetime.before(NOW + millis * MILLI, NOW)).isEmpty();
  }

  /**
   * With the shortest TTL, a renewal is valid for 4.45 s. The default keepalive interval is 1 s.
   */
  @ParameterizedTest
  @ValueSource(longs = {100, 1_000, 1_666, 2_000})
  void regularRenewalsKeepTheAddressWithFewChanges(long keepaliveMillis) {
    AddressLifetime current = AddressLifetime.before(4_450 * MILLI, 0).orElseThrow();
    int changes = 0;
    for (long millis = 0; millis < 100_000; millis += 103) {
      long now = millis * MILLI;
      assertThat(current.endsAtNanos()).isGreaterThan(now);
      long deadline = (millis - millis % keepaliveMillis + 4_450) * MILLI;
      Optional<AddressLifetime> next = AddressLifetime.before(deadline, now);
      if (next.isPresent() && next.get().improvesOn(current, now)) {
        current = next.get();
        changes++;
      }
    }
    assertThat(changes).isLessThan(200);
  }
}
