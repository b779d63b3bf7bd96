package io.baton.run;

import static io.baton.run.guard.ScriptDirectory.IDLE;
import static io.baton.run.guard.ScriptDirectory.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.baton.run.os.KernelTimer;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests that a renewal which comes too late for the guard is no failure of the service. */
@EnabledOnOs(OS.LINUX)
@Tag(Tier.GATE)
@Tag(Area.PROGRAMS)
final class LeaseExpiryTest extends RealGuardTest {
  @Test
  void aPromotionThatTheGuardRefusesIsALapse() throws Exception {
    command = new SupervisorFixture(guard, scripts.line(IDLE), null, null, 0);
    guard.arm(KernelTimer.nowNanos(), null);
    until(guard::hasExpired);

    assertThatIOException().isThrownBy(command::promote);

    assertThat(command.lapses).containsExactly("the lease has expired");
  }
}
