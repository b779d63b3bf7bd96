package io.baton.agent.internal.grpc;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parses the values of group settings into protobuf fields. A field's name determines its unit.
 * Invalid text causes an {@link IllegalArgumentException}.
 */
final class SettingValues {
  private static final Pattern AMOUNT = Pattern.compile("\\G([0-9]+(?:\\.[0-9]+)?) *([a-z]*) *");
  private static final Map<String, Long> MILLIS =
      Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);
  private static final Map<String, Long> BYTES =
      Map.of("", 1L, "kb", 1L << 10, "mb", 1L << 20, "gb", 1L << 30, "tb", 1L << 40);

  private SettingValues() {}

  /** Sets the field at a dotted path. Blank text, as templates leave it, sets nothing. */
  static void set(Message.Builder message, String path, String text) {
    if (text.isBlank()) {
      return;
    }
    String[] parts = path.split("\\.", 2);
    FieldDescriptor field = message.getDescriptorForType().findFieldByName(parts[0]);
    if (parts.length > 1) {
      set(message.getFieldBuilder(field), parts[1], text);
      return;
    }
    try {
      message.setField(field, value(field, text));
    } catch (ArithmeticException | NumberFormatException | DateTimeParseException e) {
      throw new IllegalArgumentException("'" + text + "' is not " + expected(field), e);
    }
  }

  /** Returns the value of the name that matches the text, ignoring case and separators. */
  static <V> V choose(String text, Map<String, V> byName) {
    return byName.entrySet().stream()
        .filter(entry -> canonical(entry.getKey()).equals(canonical(text)))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "'"
                        + text
                        + "' is not one of "
                        + String.join(", ", new TreeSet<>(byName.keySet()))));
  }

  private static String canonical(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[-_. ]", "");
  }

  private static Object value(FieldDescriptor field, String text) {
    return switch (field.getJavaType()) {
      case STRING -> text;
      case ENUM -> choose(text, enumValues(field));
      case INT -> Math.toIntExact(number(field, text));
      default -> number(field, text);
    };
  }

  private static Map<String, EnumValueDescriptor> enumValues(FieldDescriptor field) {
    List<EnumValueDescriptor> values = field.getEnumType().getValues();
    int prefix = values.get(0).getName().indexOf("UNSPECIFIED");
    return values.stream()
        .skip(1)
        .collect(
            Collectors.toMap(
                value ->
                    value.getName().substring(prefix).toLowerCase(Locale.ROOT).replace('_', '-'),
                value -> value));
  }

  private static long number(FieldDescriptor field, String text) {
    String words = text.strip().toLowerCase(Locale.ROOT);
    long number;
    if (field.getName().endsWith("_millis") && !words.equals("0")) {
      number = words.startsWith("p") ? Duration.parse(words).toMillis() : sum(words, MILLIS);
    } else {
      number = field.getName().endsWith("_bytes") ? sum(words, BYTES) : Long.parseLong(words);
    }
    // In a field without presence, the coordinators would take 0 for the default.
    if (field.getType() != FieldDescriptor.Type.SINT32 && number < (field.hasPresence() ? 0 : 1)) {
      throw new IllegalArgumentException(
          "'" + text + (number < 0 ? "' must not be negative" : "' must be greater than 0"));
    }
    return number;
  }

  private static long sum(String text, Map<String, Long> units) {
    BigDecimal sum = BigDecimal.ZERO;
    Matcher part = AMOUNT.matcher(text);
    for (int end = 0; end < text.length(); end = part.end()) {
      Long unit = part.find() ? units.get(part.group(2)) : null;
      if (unit == null) {
        throw new NumberFormatException(text);
      }
      sum = sum.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit)));
    }
    return sum.setScale(0, RoundingMode.UP).longValueExact();
  }

  private static String expected(FieldDescriptor field) {
    if (field.getName().endsWith("_millis")) {
      return "a duration: write 500ms, 3s, 1.5s, 5m, 1h or 7d";
    }
    return field.getName().endsWith("_bytes")
        ? "a size: write 64KB, 512MB or 2GB"
        : "a whole number, or is too large";
  }
}
