package io.baton.example;

import java.time.Instant;

/**
 * Prints one line of {@code key=value} pairs to standard output for each event.
 *
 * <p>{@code at} is the wall-clock time in milliseconds since 1970, for display. {@code nanos} is
 * {@link System#nanoTime}, which is comparable between processes on the same Linux machine.
 */
final class EventOutput {
  private EventOutput() {}

  /**
   * Prints {@code event=… fields at=… nanos=…}; {@code fields} are pairs such as {@code epoch=17}.
   */
  static void print(String event, String fields) {
    long nanos = System.nanoTime();
    long at = Instant.now().toEpochMilli();
    System.out.println("event=" + event + " " + fields + " at=" + at + " nanos=" + nanos);
  }
}
