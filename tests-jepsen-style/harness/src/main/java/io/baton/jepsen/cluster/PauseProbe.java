package io.baton.jepsen.cluster;

import io.baton.agent.Lease;
import io.baton.agent.NotActiveException;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects that its process was frozen, and then immediately acts like a service that is unaware of
 * the pause: it checks the lease that it held, and writes under that epoch regardless of the
 * result. Runs on its own thread.
 *
 * <p>The {@code paused} event reports the outcome: {@code assert} is {@code threw} or {@code
 * valid}, and {@code write} is {@code accepted} or {@code refused}.
 */
final class PauseProbe implements Runnable {
  private static final long STEP_MILLIS = 2;

  private final long pauseNanos;
  private final Supplier<@Nullable Lease> held;
  private final RegisterClient register;
  private final EventPrinter events;

  /**
   * Creates a probe that reports stalls longer than {@code pauseMillis}.
   *
   * @param held supplies the lease that the service believes it holds, or null
   */
  PauseProbe(
      long pauseMillis,
      Supplier<@Nullable Lease> held,
      RegisterClient register,
      EventPrinter events) {
    this.pauseNanos = TimeUnit.MILLISECONDS.toNanos(pauseMillis);
    this.held = held;
    this.register = register;
    this.events = events;
  }

  @Override
  public void run() {
    try {
      Lease before = held.get();
      long last = System.nanoTime();
      while (true) {
        TimeUnit.MILLISECONDS.sleep(STEP_MILLIS);
        long now = System.nanoTime();
        if (now - last > pauseNanos && before != null) {
          report(before, now - last);
        }
        last = now;
        before = held.get();
      }
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    } catch (IOException registerGone) {
      events.logProblem("cannot reach the register: " + registerGone.getMessage());
    }
  }

  private void report(Lease lease, long gapNanos) throws IOException {
    String asserted = assertValid(lease);
    String written = register.write(lease) ? "accepted" : "refused";
    events.print(
        AgentEvent.Kind.PAUSED,
        lease,
        Map.of(
            "assert",
            asserted,
            "write",
            written,
            "millis",
            Long.toString(TimeUnit.NANOSECONDS.toMillis(gapNanos))));
  }

  static String assertValid(Lease lease) {
    try {
      lease.assertValid();
      return "valid";
    } catch (NotActiveException ended) {
      return "threw";
    }
  }
}
