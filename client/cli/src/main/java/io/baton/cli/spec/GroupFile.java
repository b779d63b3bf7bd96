package io.baton.cli.spec;

import io.baton.files.Quantities;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.GroupSpec;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * One group as defined in a file. Fields that the file omits are not set.
 *
 * @param origin the position at which the document starts, such as {@code groups.yaml:3:1}
 * @param origins the position of each value, keyed by protobuf field path, such as {@code
 *     spec.ttl_millis}
 */
public record GroupFile(String name, GroupSpec spec, String origin, Map<String, String> origins) {
  private static final String RANGE = "[0-9]+ is not .*[0-9]";
  private static final Pattern NUMBER = Pattern.compile("(?<!level )\\b[0-9]{1,15}\\b");

  public GroupFile {
    origins = Map.copyOf(origins);
  }

  /** Returns the position of a field's value, or of the document if the file omits the field. */
  String originOf(String field) {
    return origins.getOrDefault(field, origin);
  }

  /**
   * Formats a rejection from the cluster, prefixed with the position and the key of the rejected
   * value.
   */
  public String formatRejection(ErrorDetail rejection) {
    return originOf(rejection.getField()) + ": " + describe(rejection);
  }

  /** Formats a rejection with the key and the units of a group file. */
  static String describe(ErrorDetail rejection) {
    String key = SpecKey.nameOf(rejection.getField());
    String message = rejection.getMessage();
    return (key.isEmpty() ? "" : key + ": ")
        + (message.matches(RANGE) && rejection.getField().endsWith("_millis")
            ? inUnits(message)
            : message);
  }

  /**
   * Rewrites the milliseconds in a message such as {@code 500 is not between 1000 and 60000} as
   * durations with units, as users write them.
   */
  private static String inUnits(String message) {
    return NUMBER
        .matcher(message)
        .replaceAll(n -> Quantities.text(Duration.ofMillis(Long.parseLong(n.group()))));
  }
}
