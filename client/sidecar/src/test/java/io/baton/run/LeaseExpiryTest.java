package io.baton.run;

import static io.baton.run.guard.ScriptDirectory.IDLE;
import static io.baton.run.guard.ScriptDirectory.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.baton.agent.Lease;
import io.baton.run.guard.ProgramExit;
import io.baton.run.os.ExitStatus;
import io.baton.run.os.KernelTimer;
import io.baton.run.os.Signal;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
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

  @Test
  void aCommandThatAsksForItsGrantsIsRestartedWithoutCountingACrash() throws Exception {
    command = new SupervisorFixture(guard, scripts.line(IDLE), null, null, 0);
    KilledOnce mode = new KilledOnce(new AtomicInteger());
    SupervisedCommand supervised = new SupervisedCommand(command.settings, guard, command.metrics);
    CommandKeeper keeper =
        new CommandKeeper(command.settings, mode, supervised, command, command.metrics);

    keeper.keepPassive();
    until(() -> mode.starts().get() == 2 || !command.failures.isEmpty());
    keeper.close();

    assertThat(command.failures).isEmpty();
    assertThat(command.metrics.failures).hasValue(0);
  }

  private record KilledOnce(AtomicInteger starts) implements CommandMode {
    @Override
    public Optional<ProgramExit> standBy() {
      ExitStatus killed = ExitStatus.killedBy(Signal.KILL);
      return starts.incrementAndGet() == 1
          ? Optional.of(new ProgramExit(killed, ProgramExit.Reason.LEASE_EXPIRED, List.of()))
          : Optional.empty();
    }

    @Override
    public void activate(LeaseEnvironment environment) {}

    @Override
    public void deactivate(Lease lease, LeaseEnvironment environment, MonotonicDeadline deadline) {}

    @Override
    public String deactivationStep() {
      return "";
    }
  }
}
