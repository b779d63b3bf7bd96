package io.baton.fence;

import java.util.OptionalLong;

/**
 * Formats and parses the HTTP header in which the active member sends its epoch, for example {@code
 * Baton-Epoch: scheduler=17}. One header can list several resources, separated by commas.
 *
 * <pre>{@code
 * request.header(EpochHeader.NAME, EpochHeader.of("scheduler", lease.epoch()));
 * }</pre>
 */
public final class EpochHeader {
  /** The name of the header. */
  public static final String NAME = "Baton-Epoch";

  private EpochHeader() {}

  /** Returns the header value for one resource, for example {@code scheduler=17}. */
  public static String of(String resource, long epoch) {
    return resource + "=" + epoch;
  }

  /**
   * Parses the epoch of one resource from a header value.
   *
   * @param resource the name of the fenced resource
   * @param header the value of the header
   * @return the epoch, or empty if the header does not list the resource
   * @throws IllegalArgumentException if the resource's epoch is not a non-negative integer
   */
  public static OptionalLong epochOf(String resource, String header) {
    for (String part : header.split(",", -1)) {
      int end = part.lastIndexOf('=');
      if (end >= 0 && part.substring(0, end).strip().equals(resource)) {
        return OptionalLong.of(epoch(part.substring(end + 1).strip()));
      }
    }
    return OptionalLong.empty();
  }

  private static long epoch(String text) {
    try {
      long epoch = Long.parseLong(text);
      if (epoch >= 0) {
        return epoch;
      }
    } catch (NumberFormatException e) {
      // Fall through to the same error as for a negative number.
    }
    throw new IllegalArgumentException(NAME + ": '" + text + "' is not a valid epoch");
  }
}
