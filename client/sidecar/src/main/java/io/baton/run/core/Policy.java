package io.baton.run.core;

import io.baton.files.internal.fitness.TrackRecord;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@code baton run} on which decisions depend.
 *
 * @param restarts how many failures are no crash loop yet
 * @param restartWindow how long a failure counts, or null if it counts until the program has proven
 *     itself
 * @param restartHung whether a hung program is restarted
 * @param linger how long the program keeps running before a stop
 * @param stopGrace how long the program may take to stop, or null for the group's demote deadline
 */
public record Policy(
    Mode mode,
    int restarts,
    @Nullable Duration restartWindow,
    boolean restartHung,
    Duration linger,
    @Nullable Duration stopGrace) {

  /** How long a program that is known to hang gets between its stop signal and SIGKILL. */
  public static final Duration HUNG_STOP_GRACE = Duration.ofSeconds(2);

  /** How the program follows the member's role. */
  public enum Mode {
    COLD,
    WARM,
    RECIPE,
    UNIT,
    API
  }

  public Policy {
    // A failover can lose commits, so a primary gets all of its restarts under each lease.
    if (mode == Mode.RECIPE && restartWindow == null) {
      restartWindow = Duration.ofMillis(TrackRecord.proofMillis(0));
    }
  }

  /** Returns what messages call the program. */
  String subject() {
    return mode == Mode.UNIT ? "the service" : "the command";
  }
}
