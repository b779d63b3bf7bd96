package io.baton.jepsen.history;

import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Serializes maps, lists, strings and integers as JSON that is safe to embed in an HTML script
 * element. The output is ASCII, with {@code <}, {@code >} and {@code &} escaped.
 */
public final class JsonWriter {
  private final StringBuilder out = new StringBuilder();

  private JsonWriter() {}

  /**
   * Returns the JSON text for a value.
   *
   * @throws IllegalArgumentException if the value contains an unsupported type
   */
  public static String of(Object value) {
    JsonWriter json = new JsonWriter();
    json.value(value);
    return json.out.toString();
  }

  private void value(Object value) {
    if (value instanceof String text) {
      string(text);
    } else if (value instanceof Long || value instanceof Integer) {
      out.append(value);
    } else if (value instanceof List<?> list) {
      list(list);
    } else if (value instanceof Map<?, ?> map) {
      map(map);
    } else {
      throw new IllegalArgumentException("unsupported type for JSON: " + value.getClass());
    }
  }

  private void list(List<?> list) {
    String separator = "";
    out.append('[');
    for (Object element : list) {
      out.append(separator);
      value(element);
      separator = ",";
    }
    out.append(']');
  }

  private void map(Map<?, ?> map) {
    out.append('{');
    for (Iterator<? extends Map.Entry<?, ?>> i = map.entrySet().iterator(); i.hasNext(); ) {
      Map.Entry<?, ?> entry = i.next();
      string(entry.getKey().toString());
      out.append(':');
      value(entry.getValue());
      out.append(i.hasNext() ? "," : "");
    }
    out.append('}');
  }

  private void string(String text) {
    out.append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c > '~' || "\"\\<>&".indexOf(c) >= 0) {
        out.append(String.format("\\u%04x", (int) c));
      } else {
        out.append(c);
      }
    }
    out.append('"');
  }
}
