package io.baton.cli.output;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.baton.tls.TerminalText;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/**
 * Converts API messages to script-friendly JSON for {@code -o json}. Numbers are JSON numbers, enum
 * values have no type prefix, and an unspecified enum value is null.
 */
public final class PlainJson {
  /**
   * Numbers of this magnitude or more are printed as strings, because many JSON parsers would round
   * them.
   */
  private static final long EXACT_NUMBER_LIMIT = 1L << 53;

  private static final Gson PRETTY =
      new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().serializeNulls().create();
  private static final Gson LINE =
      new GsonBuilder().disableHtmlEscaping().serializeNulls().create();

  private PlainJson() {}

  public static String pretty(JsonElement json) {
    return TerminalText.escapeLines(PRETTY.toJson(json));
  }

  /** Formats the JSON on one line, for streaming output. */
  public static String line(JsonElement json) {
    return TerminalText.escapeLines(LINE.toJson(json));
  }

  public static JsonArray of(Collection<? extends Message> messages) {
    JsonArray array = new JsonArray();
    messages.forEach(message -> array.add(of(message)));
    return array;
  }

  /** Converts a message. Fields that track presence are omitted if they are not set. */
  public static JsonObject of(Message message) {
    JsonObject json = new JsonObject();
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      if (field.isMapField()) {
        json.add(field.getJsonName(), map((List<?>) message.getField(field)));
      } else if (field.isRepeated()) {
        JsonArray array = new JsonArray();
        ((List<?>) message.getField(field)).forEach(each -> array.add(value(each)));
        json.add(field.getJsonName(), array);
      } else if (!field.hasPresence() || message.hasField(field)) {
        json.add(field.getJsonName(), value(message.getField(field)));
      }
    }
    return json;
  }

  private static JsonObject map(List<?> entries) {
    JsonObject json = new JsonObject();
    for (Object entry : entries) {
      Message pair = (Message) entry;
      List<FieldDescriptor> fields = pair.getDescriptorForType().getFields();
      json.add(pair.getField(fields.get(0)).toString(), value(pair.getField(fields.get(1))));
    }
    return json;
  }

  private static JsonElement value(Object value) {
    if (value instanceof Message message) {
      return of(message);
    }
    if (value instanceof EnumValueDescriptor constant) {
      return constant.getNumber() == 0 ? JsonNull.INSTANCE : new JsonPrimitive(enumName(constant));
    }
    if (value instanceof Boolean flag) {
      return new JsonPrimitive(flag);
    }
    if (value instanceof Number number) {
      return Math.abs(number.doubleValue()) < EXACT_NUMBER_LIMIT
          ? new JsonPrimitive(number)
          : new JsonPrimitive(number.toString());
    }
    return new JsonPrimitive(
        value instanceof ByteString bytes ? bytes.toStringUtf8() : value.toString());
  }

  /**
   * Returns an enum value's name without the type prefix. For example, {@code CAUSE_DRAINED}
   * becomes {@code DRAINED}.
   */
  private static String enumName(EnumValueDescriptor value) {
    String type = value.getType().getName().replaceAll("(?<=[a-z])(?=[A-Z])", "_");
    String prefix = type.toUpperCase(Locale.ROOT) + "_";
    return value.getName().startsWith(prefix)
        ? value.getName().substring(prefix.length())
        : value.getName();
  }
}
