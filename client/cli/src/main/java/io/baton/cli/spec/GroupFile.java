package io.baton.cli.spec;

import io.baton.files.Quantities;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.GroupSpec;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * One group as a file says it; what the file leaves out is not set.
 *
 * @param origin where the document begins, as {@code groups.yaml:3:1}
 * @param origins where each field's value stands, by its name on the wire: {@code spec.ttl_millis}
 */
public record GroupFile(String name, GroupSpec spec, String origin, Map<String, String> origins) {
  private static final String RANGE = "[0-9]+ is not .*[0-9]";
  private static final Pattern NUMBER = Pattern.compile("(?<!level )\\b[0-9]{1,15}\\b");

  public GroupFile {
    origins = Map.copyOf(origins);
  }

  /** Where a field stands; the document where the file left it out. */
  String originOf(String field) {
    return origins.getOrDefault(field, origin);
  }

  /** The cluster's refusal, at the place where the file says what is refused. */
  public String refused(ErrorDetail refusal) {
    String key = SpecKey.nameOf(refusal.getField());
    String message = refusal.getMessage();
    return originOf(refusal.getField())
        + ": "
        + (key.isEmpty() ? "" : key + ": ")
        + (message.matches(RANGE) && refusal.getField().endsWith("_millis")
            ? inUnits(message)
            : message);
  }

  /** Nobody writes milliseconds: {@code 500 is not between 1000 and 60000}. */
  private static String inUnits(String message) {
    return NUMBER
        .matcher(message)
        .replaceAll(n -> Quantities.text(Duration.ofMillis(Long.parseLong(n.group()))));
  }
}
