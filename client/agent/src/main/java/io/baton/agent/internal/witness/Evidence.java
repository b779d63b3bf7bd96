package io.baton.agent.internal.witness;

import java.io.IOException;

/** Something that must have been observed before a crash is reported. */
interface Evidence {
  /** How long it may take. With the default maximum TTL, all leases have expired by then. */
  long TIMEOUT_MILLIS = 60_000;

  /** Returns whether the evidence is there. The result is false if in doubt. */
  boolean isComplete() throws IOException;

  /** Polls for the evidence, and returns false if it does not appear in time. */
  default boolean await() throws IOException, InterruptedException {
    long waitedMillis = 0;
    while (!isComplete()) {
      if (waitedMillis >= TIMEOUT_MILLIS) {
        return false;
      }
      long pauseMillis = 1 + waitedMillis / 20;
      Thread.sleep(pauseMillis);
      waitedMillis += pauseMillis;
    }
    return true;
  }
}
