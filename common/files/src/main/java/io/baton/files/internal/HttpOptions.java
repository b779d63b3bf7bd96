package io.baton.files.internal;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The settings of an {@code http} check besides its URL, by their keys in a group file. A check's
 * target has them after the URL, as {@code KEY=VALUE}. Replicated decisions depend on this class.
 */
public record HttpOptions(SortedMap<String, String> values) {
  /** Precedes a header's name in its key. */
  public static final String HEADERS = "headers.";

  /** The value of {@code tls-trust} that accepts every certificate. */
  public static final String TRUST_ANY = "any";

  private static final String RANGE = "[2-5][0-9]{2}(-[2-5][0-9]{2})?";
  private static final Pattern HEADER =
      Pattern.compile("headers\\.(?!(?i:content-length|transfer-encoding|connection)$)[\\w-]+");
  private static final Pattern SECRET_HEADER =
      Pattern.compile("headers\\..*(?i:authorization|cookie|password|secret|token|key|auth)");

  /** Returns the options in a check's target. */
  public static HttpOptions in(List<String> target) {
    SortedMap<String, String> values = new TreeMap<>();
    target.stream()
        .skip(1)
        .map(entry -> entry.split("=", 2))
        .forEach(entry -> values.put(entry[0], entry.length < 2 ? "" : entry[1]));
    return new HttpOptions(values);
  }

  /** Returns a value, or an empty string if it is not set. */
  public String get(GroupKey key) {
    return values.getOrDefault(key.key(), "");
  }

  public String method() {
    return values.getOrDefault(GroupKey.METHOD.key(), "GET");
  }

  /** Returns the headers by their names. */
  public Map<String, String> headers() {
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    values.forEach((key, value) -> {
      if (key.startsWith(HEADERS)) {
        headers.put(key.substring(HEADERS.length()), value);
      }
    });
    return headers;
  }

  /** Returns whether the status lets the check pass. */
  public boolean accepts(int status) {
    return Arrays.stream(values.getOrDefault(GroupKey.STATUS.key(), "200-399").split(", *", -1))
        .anyMatch(range -> from(range) <= status && status <= to(range));
  }

  /** Returns whether the request may change something, so that it is as powerful as a command. */
  public boolean mayWrite() {
    return !List.of("GET", "HEAD", "OPTIONS").contains(method());
  }

  /** Returns whether a header's name, such as {@code X-Api-Key}, says that it has a secret. */
  public boolean hasSecret() {
    return values.keySet().stream().anyMatch(SECRET_HEADER.asMatchPredicate());
  }

  /** Returns the first invalid key, and what it requires. */
  public Optional<Map.Entry<String, String>> mistake() {
    return values.entrySet().stream()
        .map(each -> Map.entry(each.getKey(), requirement(each.getKey(), each.getValue())))
        .filter(each -> !each.getValue().isEmpty())
        .findFirst();
  }

  private static String requirement(String key, String value) {
    return switch (key) {
      case "status" ->
          value.matches(RANGE + "(, *" + RANGE + "){0,30}")
                  && Arrays.stream(value.split(", *", -1)).allMatch(each -> from(each) <= to(each))
              ? ""
              : "must be a list of codes and ranges, such as \"200-299, 429\"";
      case "method" -> value.matches("[A-Z]+") ? "" : "must be a method in capitals, such as HEAD";
      case "body" -> "";
      case "tls-trust" ->
          value.equals(TRUST_ANY) || value.matches("(/|[A-Za-z]:)\\P{Cntrl}+")
              ? ""
              : "must be the absolute path of a PEM file, or any";
      case "tls-server-name" -> value.matches("[A-Za-z0-9.:-]+") ? "" : "must be a host name";
      default -> {
        if (!HEADER.matcher(key).matches()) {
          yield "is not a setting or a header that an http check can have";
        }
        yield value.matches("[ -~]*") ? "" : "must have only printable ASCII characters";
      }
    };
  }

  private static int from(String range) {
    return Integer.parseInt(range.substring(0, 3));
  }

  private static int to(String range) {
    return Integer.parseInt(range.substring(range.length() - 3));
  }
}
