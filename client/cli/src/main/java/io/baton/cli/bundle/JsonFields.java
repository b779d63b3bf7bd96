package io.baton.cli.bundle;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Reads the fields of a JSON object. Every mistake is an {@link IllegalArgumentException} that
 * quotes none of the input, which may contain keys.
 */
record JsonFields(JsonObject object) {
  private static final String NOT_JSON = "it is incomplete, or has another format";

  static JsonFields parse(String text) {
    try {
      JsonElement json = JsonParser.parseString(text);
      if (!json.isJsonObject()) {
        throw new IllegalArgumentException(json.isJsonNull() ? "it is empty" : NOT_JSON);
      }
      return new JsonFields(json.getAsJsonObject());
    } catch (JsonParseException e) {
      throw new IllegalArgumentException(NOT_JSON, e);
    }
  }

  static String format(JsonObject json) {
    return new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create().toJson(json) + "\n";
  }

  String text(String key) {
    if (object.get(key) instanceof JsonPrimitive value) {
      return value.getAsString();
    }
    throw invalid(key);
  }

  /** Returns whether an optional field is true. */
  boolean flag(String key) {
    return object.has(key) && Boolean.parseBoolean(text(key));
  }

  /** Returns the time in an optional field, or else the epoch. */
  Instant instant(String key) {
    try {
      return object.has(key) ? Instant.parse(text(key)) : Instant.EPOCH;
    } catch (DateTimeParseException quotesTheInput) {
      throw invalid(key);
    }
  }

  <E extends Enum<E>> E constant(String key, Class<E> type) {
    String text = text(key);
    return Arrays.stream(type.getEnumConstants())
        .filter(constant -> constant.name().equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(() -> invalid(key));
  }

  Map<String, String> texts(String key) {
    if (object.get(key) instanceof JsonObject entries
        && entries.asMap().values().stream().allMatch(JsonElement::isJsonPrimitive)) {
      return entries.entrySet().stream()
          .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().getAsString()));
    }
    throw invalid(key);
  }

  private static IllegalArgumentException invalid(String key) {
    return new IllegalArgumentException("its field '" + key + "' is missing or invalid");
  }
}
