package io.baton.run.api.http;

import io.baton.agent.internal.port.JsonStrings;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Builds a JSON object, which {@link #toString} writes on one line. */
public final class Json {
  private final StringJoiner fields = new StringJoiner(",", "{", "}");

  public Json put(String name, String value) {
    return add(name, JsonStrings.string(value));
  }

  public Json put(String name, long value) {
    return add(name, Long.toString(value));
  }

  public Json put(String name, boolean value) {
    return add(name, Boolean.toString(value));
  }

  public Json put(String name, Json value) {
    return add(name, value.toString());
  }

  public Json put(String name, List<Json> values) {
    return add(
        name, values.stream().map(Json::toString).collect(Collectors.joining(",", "[", "]")));
  }

  /** Adds all fields of another object. */
  public Json putAll(Json other) {
    fields.merge(other.fields);
    return this;
  }

  private Json add(String name, String encoded) {
    fields.add(JsonStrings.string(name) + ":" + encoded);
    return this;
  }

  @Override
  public String toString() {
    return fields.toString();
  }
}
