package io.baton.coordinator.logs;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** A time as the log writes it: in UTC, and always with its milliseconds. */
public final class LogTimestamps {
  private static final DateTimeFormatter FORM =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

  private LogTimestamps() {}

  /** Of milliseconds since 1970. */
  public static String of(long millis) {
    return FORM.format(Instant.ofEpochMilli(millis));
  }
}
