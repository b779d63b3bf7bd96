package io.baton.spring.internal.role;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Holds the two deadlines of a shutdown, which are measured from the start of the shutdown.
 *
 * @param interrupt when guarded work is interrupted
 * @param proceed when the rest of the application's shutdown continues
 */
record ShutdownTimes(Duration interrupt, Duration proceed) {
  private static final Duration TIME_TO_REACT = Duration.ofSeconds(2);
  private static final Duration SPRING_DEFAULT = Duration.ofSeconds(30);

  /**
   * Computes the deadlines from {@code baton.close-timeout}. If that is not set, it uses the
   * longest time that any other setting allows for the work to finish.
   */
  static ShutdownTimes of(Environment environment, Duration demoteDeadline) {
    Binder binder = Binder.get(environment);
    BindResult<Duration> explicit = binder.bind("baton.close-timeout", Duration.class);
    if (explicit.isBound()) {
      Duration timeout = explicit.get();
      return new ShutdownTimes(
          longest(timeout.minus(TIME_TO_REACT), timeout.multipliedBy(4).dividedBy(5)), timeout);
    }
    Duration allowed =
        longest(
            demoteDeadline,
            binder
                .bind("spring.lifecycle.timeout-per-shutdown-phase", Duration.class)
                .orElse(SPRING_DEFAULT),
            terminationPeriod(binder, "spring.task.scheduling.shutdown"),
            terminationPeriod(binder, "spring.task.execution.shutdown"));
    return new ShutdownTimes(allowed, allowed.plus(TIME_TO_REACT));
  }

  private static Duration terminationPeriod(Binder binder, String prefix) {
    return binder.bind(prefix + ".await-termination", Boolean.class).orElse(false)
        ? binder.bind(prefix + ".await-termination-period", Duration.class).orElse(Duration.ZERO)
        : Duration.ZERO;
  }

  private static Duration longest(Duration... durations) {
    return Collections.max(List.of(durations));
  }
}
