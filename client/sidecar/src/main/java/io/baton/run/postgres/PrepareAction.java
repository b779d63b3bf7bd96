package io.baton.run.postgres;

import io.baton.run.postgres.io.Deadline;
import io.baton.run.postgres.io.Psql;
import io.baton.run.postgres.slots.SlotHandover;
import java.io.IOException;

/**
 * The prepare action: writes checkpoints while the primary still serves, so that little is left for
 * its shutdown. Each one leaves what was changed meanwhile, so they repeat while they get shorter.
 * Then it lets the standbys copy the slots.
 */
final class PrepareAction {
  private static final long SHORT_MILLIS = 1_000;

  private PrepareAction() {}

  static void run(LocalServer server) throws IOException, InterruptedException {
    try (Psql session = server.connect()) {
      long previousMillis;
      long millis = Long.MAX_VALUE;
      do {
        previousMillis = millis;
        Deadline start = Deadline.now();
        var _ = session.query("CHECKPOINT", Deadline.never());
        millis = start.millisSince();
      } while (millis > SHORT_MILLIS && millis < previousMillis / 4 * 3);
    }
    SlotHandover.await(server::rows);
  }
}
