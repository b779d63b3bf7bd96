package io.baton.files.internal;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import io.baton.files.Quantities;
import io.baton.proto.v1.Check;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.MemberPreference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * Converts the protobuf field of a {@link GroupKey} to and from its text. This is the only parser
 * of group settings. The cluster validates the range of the value.
 */
public final class WireField {
  /** The value of a limit that allows everything. */
  public static final String ANY = "any";

  /** How {@link #ANY} is sent, since an unset field would select the default. */
  public static final long NO_LIMIT = Long.MAX_VALUE;

  private static final Map<GroupKey, WireField> FIELDS = new ConcurrentHashMap<>();

  private final GroupKey key;
  private final List<FieldDescriptor> path;
  private final Map<String, EnumValueDescriptor> enumValues;

  private WireField(GroupKey key) {
    this.key = key;
    this.path = path(key);
    this.enumValues =
        last().getJavaType() == JavaType.ENUM ? enumValues(last().getEnumType()) : Map.of();
  }

  /** Returns the field of a key. */
  public static WireField of(GroupKey key) {
    return FIELDS.computeIfAbsent(key, WireField::new);
  }

  /**
   * Returns the field of the key that matches the name, ignoring case and separators, or throws an
   * {@link IllegalArgumentException}.
   */
  public static WireField named(GroupKey.Section section, String name) {
    Map<String, GroupKey> keys = new TreeMap<>();
    GroupKey.in(section).forEach(key -> keys.put(key.key(), key));
    return of(Quantities.choice(name, keys));
  }

  private static List<FieldDescriptor> path(GroupKey key) {
    List<FieldDescriptor> path = new ArrayList<>();
    Descriptor parent =
        switch (key.section()) {
          case GROUP -> GroupSpec.getDescriptor();
          case MEMBER -> MemberPreference.getDescriptor();
          case CHECK -> Check.getDescriptor();
        };
    for (String each : key.field().split("\\.", -1)) {
      FieldDescriptor field = parent.findFieldByName(each);
      path.add(field);
      parent = field.getJavaType() == JavaType.MESSAGE ? field.getMessageType() : parent;
    }
    return List.copyOf(path);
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

  /** Returns whether the message sets this field. */
  public boolean isSetIn(MessageOrBuilder message) {
    return valueIn(message).isPresent();
  }

  // ------------------------------------------------------------------ reading

  /**
   * Parses the text and sets the field. Throws an {@link IllegalArgumentException} if the text is
   * invalid.
   */
  public void read(Message.Builder message, String text) {
    if (key == GroupKey.DISCONNECT_GRACE) {
      // Every file that 0.6.0 exported has this key.
      if (!duration(text).isZero()) {
        throw new IllegalArgumentException(
            "'%s' would let two members work at once: remove the setting, and use a crash witness for a fast failover"
                .formatted(text));
      }
      return;
    }
    if (key == GroupKey.LOCK_DELAY_SCOPE && value(text).equals(enumValues.get("leases"))) {
      // Those files have this key too. Only "all" is sent, which a leader of 0.6.0 would reset.
      return;
    }
    if (key == GroupKey.DEADLINES && value(text).equals(enumValues.get("fixed"))) {
      return; // Likewise.
    }
    parentIn(message).setField(last(), value(text));
  }

  /** Unsets the field. */
  public void clear(Message.Builder message) {
    parentIn(message).clearField(last());
  }

  private Message.Builder parentIn(Message.Builder message) {
    Message.Builder parent = message;
    for (FieldDescriptor field : path.subList(0, path.size() - 1)) {
      parent = parent.getFieldBuilder(field);
    }
    return parent;
  }

  /** Returns whether the message sets this field to 0, which only selects a timeout's default. */
  public boolean isZeroTimeout(MessageOrBuilder message) {
    return (key == GroupKey.STALL_TIMEOUT || key == GroupKey.LAST_STANDBY_TIMEOUT)
        && valueIn(message).equals(Optional.of(0L));
  }

  private Object value(String text) {
    return switch (key.unit()) {
      case TEXT -> text;
      case WORD -> Quantities.choice(text, enumValues);
      case NUMBER -> number(text, Quantities.wholeNumber(text));
      case LIMIT ->
          number(
              text, text.strip().equalsIgnoreCase(ANY) ? NO_LIMIT : Quantities.wholeNumber(text));
      case DURATION, LONG_DURATION -> number(text, duration(text).toMillis());
      case SIZE ->
          number(
              text,
              text.strip().matches("[0-9.]+")
                  ? Quantities.wholeNumber(text)
                  : Quantities.bytes(text));
    };
  }

  private Duration duration(String text) {
    if (text.matches("[1-9][0-9]{0,14}")) {
      // Spring reads a bare number as milliseconds, so its users take this for a duration.
      throw new IllegalArgumentException(
          "'%1$s' is not a duration, because it has no unit: write %1$ss or %1$sms"
              .formatted(text));
    }
    return key.unit() == GroupKey.Unit.LONG_DURATION
        ? Quantities.longDuration(text)
        : Quantities.duration(text);
  }

  /**
   * Validates a number. Rejects 0 for an unsigned field without presence, because the cluster would
   * treat it as not set.
   */
  private Number number(String text, long number) {
    boolean signed = last().getType() == FieldDescriptor.Type.SINT32;
    if (number == 0 && !last().hasPresence() && !signed) {
      throw new IllegalArgumentException("'" + text + "' must be greater than 0");
    }
    if (number < 0 && !signed) {
      throw new IllegalArgumentException("'" + text + "' must not be negative");
    }
    if (last().getJavaType() == JavaType.LONG) {
      return number;
    }
    if (number != (int) number) {
      throw new IllegalArgumentException("'" + text + "' is too large");
    }
    return (int) number;
  }

  // ------------------------------------------------------------------ writing

  /**
   * Returns the value as it is written in a file, or an empty string if the field tracks presence
   * and is not set, or if the setting has no effect.
   *
   * @param quote quotes free text
   */
  public String write(MessageOrBuilder message, UnaryOperator<String> quote) {
    MessageOrBuilder parent = message;
    for (FieldDescriptor field : path.subList(0, path.size() - 1)) {
      parent = (MessageOrBuilder) parent.getField(field);
    }
    if (key == GroupKey.DISCONNECT_GRACE
        || key == GroupKey.LOCK_DELAY_SCOPE
        || key == GroupKey.DEADLINES
        || isZeroTimeout(message)
        || (last().hasPresence() && !parent.hasField(last()))) {
      return "";
    }
    Object value = parent.getField(last());
    return value instanceof String string ? quote.apply(string) : text(value);
  }

  /** Returns the value without YAML quoting, or empty if the field is not set. */
  public Optional<String> plainText(MessageOrBuilder message) {
    return valueIn(message).map(this::text);
  }

  /**
   * Returns a number, milliseconds or an enum value's number. An unset field has 0, or no limit.
   */
  public long numberIn(MessageOrBuilder message) {
    return valueIn(message)
        .<Long>map(value ->
            value instanceof EnumValueDescriptor word
                ? (long) word.getNumber()
                : ((Number) value).longValue())
        .orElse(key.unit() == GroupKey.Unit.LIMIT ? NO_LIMIT : 0L);
  }

  private Optional<Object> valueIn(MessageOrBuilder message) {
    Object value = message;
    for (FieldDescriptor field : path) {
      MessageOrBuilder parent = (MessageOrBuilder) value;
      if (!parent.hasField(field)) {
        return Optional.empty();
      }
      value = parent.getField(field);
    }
    return Optional.of(value);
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
    return switch (key.unit()) {
      case DURATION, LONG_DURATION -> Quantities.text(Duration.ofMillis((long) value));
      case SIZE -> SettingTree.size((long) value);
      case LIMIT -> (long) value == NO_LIMIT ? ANY : Long.toUnsignedString((long) value);
      default -> value.toString();
    };
  }
}
