package io.baton.cli.spec;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import io.baton.files.Quantities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Converts a scalar protobuf field to and from its text in a group file. The field's name
 * determines the unit: {@code ttl_millis} is a duration, and {@code min_free_bytes} is a size. The
 * cluster validates the range of the value.
 */
final class WireField {
  private static final String MILLIS = "_millis";
  private static final String BYTES = "_bytes";

  private final List<FieldDescriptor> path;
  private final Map<String, EnumValueDescriptor> enumValues;

  private WireField(List<FieldDescriptor> path) {
    this.path = List.copyOf(path);
    this.enumValues =
        last().getJavaType() == JavaType.ENUM ? enumValues(last().getEnumType()) : Map.of();
  }

  /** Looks up a field by name. A name with dots refers to a nested field. */
  static WireField of(Descriptor message, String name) {
    List<FieldDescriptor> path = new ArrayList<>();
    Descriptor parent = message;
    for (String each : name.split("\\.", -1)) {
      FieldDescriptor field = parent.findFieldByName(each);
      path.add(field);
      parent = field.getJavaType() == JavaType.MESSAGE ? field.getMessageType() : parent;
    }
    return new WireField(path);
  }

  /**
   * Maps the names in a file to enum values, for example {@code host} to {@code SPREAD_HOST}. The
   * first entry is also the name for an unset value.
   */
  private static Map<String, EnumValueDescriptor> enumValues(EnumDescriptor type) {
    String prefix = type.getName().replaceAll("(?<=[a-z])(?=[A-Z])", "_") + "_";
    Map<String, EnumValueDescriptor> enumValues = new LinkedHashMap<>();
    for (EnumValueDescriptor value : type.getValues()) {
      if (value.getNumber() != 0) {
        String word = value.getName().substring(prefix.length());
        enumValues.put(word.toLowerCase(Locale.ROOT).replace('_', '-'), value);
      }
    }
    return enumValues;
  }

  private FieldDescriptor last() {
    return path.get(path.size() - 1);
  }

  /** Returns the key that is derived from the field's name, such as {@code return-grace}. */
  String key() {
    return last().getName().replace(MILLIS, "").replace('_', '-');
  }

  // ------------------------------------------------------------------ reading

  /**
   * Parses the text and sets the field. Throws an {@link IllegalArgumentException} if the text is
   * invalid.
   */
  void read(Message.Builder message, String text) {
    Message.Builder parent = message;
    for (FieldDescriptor field : path.subList(0, path.size() - 1)) {
      parent = parent.getFieldBuilder(field);
    }
    parent.setField(last(), value(text));
  }

  private Object value(String text) {
    String name = last().getName();
    return switch (last().getJavaType()) {
      case ENUM -> Quantities.choice(text, enumValues);
      case STRING -> text;
      case INT -> (int) number(text, Quantities.wholeNumber(text), Integer.MAX_VALUE);
      default -> {
        if (name.endsWith(MILLIS)) {
          Duration duration =
              name.equals("history_millis")
                  ? Quantities.longDuration(text)
                  : Quantities.duration(text);
          yield number(text, duration.toMillis(), Long.MAX_VALUE);
        }
        boolean bytes = name.endsWith(BYTES) && !text.strip().matches("[0-9]+");
        yield number(
            text, bytes ? Quantities.bytes(text) : Quantities.wholeNumber(text), Long.MAX_VALUE);
      }
    };
  }

  /**
   * Validates a number. Rejects 0 for an unsigned field without presence, because the cluster would
   * treat it as not set.
   */
  private long number(String text, long number, long max) {
    boolean signed = last().getType() == FieldDescriptor.Type.SINT32;
    if (number == 0 && !last().hasPresence() && !signed) {
      throw new IllegalArgumentException("'" + text + "' must be greater than 0");
    }
    if (number < 0 && !signed) {
      throw new IllegalArgumentException("'" + text + "' must not be negative");
    }
    if (Math.abs(number) > max) {
      throw new IllegalArgumentException("'" + text + "' is too large");
    }
    return number;
  }

  // ------------------------------------------------------------------ writing

  /**
   * Returns the value as it is written in a file, or an empty string if the field tracks presence
   * and is not set.
   */
  String write(MessageOrBuilder message) {
    MessageOrBuilder parent = message;
    for (FieldDescriptor field : path.subList(0, path.size() - 1)) {
      parent = (MessageOrBuilder) parent.getField(field);
    }
    if (last().hasPresence() && !parent.hasField(last())) {
      return "";
    }
    return text(parent.getField(last()));
  }

  /** Returns the value without YAML quoting, or empty if the field is not set. */
  Optional<String> plainText(MessageOrBuilder message) {
    Object value = message;
    for (FieldDescriptor field : path) {
      MessageOrBuilder parent = (MessageOrBuilder) value;
      if (!parent.hasField(field)) {
        return Optional.empty();
      }
      value = parent.getField(field);
    }
    return Optional.of(value instanceof String string ? string : text(value));
  }

  private String text(Object value) {
    if (value instanceof EnumValueDescriptor word) {
      if (word.getIndex() < 0) {
        // This cannot be read back, so editing the group cannot reset a newer version's value.
        return "unknown-to-this-version-" + word.getNumber();
      }
      return enumValues.entrySet().stream()
          .filter(each -> each.getValue().equals(word))
          .findFirst()
          .orElseGet(() -> enumValues.entrySet().iterator().next())
          .getKey();
    }
    if (value instanceof String string) {
      return SpecText.quoted(string);
    }
    if (last().getName().endsWith(MILLIS)) {
      return Quantities.text(Duration.ofMillis((long) value));
    }
    return last().getName().endsWith(BYTES) ? size((long) value) : value.toString();
  }

  private static String size(long bytes) {
    for (int shift = 30; shift > 0; shift -= 10) {
      if (bytes >> shift << shift == bytes && bytes >> shift != 0) {
        return (bytes >> shift) + (shift == 30 ? "GB" : shift == 20 ? "MB" : "KB");
      }
    }
    return Long.toString(bytes);
  }
}
