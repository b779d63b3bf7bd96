package io.baton.cli.spec;

import com.google.protobuf.Message;
import io.baton.files.Mistakes;
import io.baton.files.YamlFile;
import io.baton.files.internal.WireField;
import java.util.HashMap;
import java.util.Map;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/**
 * Reads the values of a YAML document into protobuf messages, and records the position of each
 * value. The cluster rejects a field by its protobuf name, and the position lets the error point to
 * the line in the file.
 */
final class FieldReader {
  /** The value with which a file removes a check or a member on purpose. */
  static final String NONE = "none";

  private final YamlFile yaml;
  private final Mistakes errors;
  private final Map<String, String> origins = new HashMap<>();

  FieldReader(YamlFile yaml, Mistakes errors) {
    this.yaml = yaml;
    this.errors = errors;
  }

  YamlFile yaml() {
    return yaml;
  }

  void addError(String origin, String message) {
    errors.add(origin, message);
  }

  /** Records the position of a field's value in the file. */
  void recordOrigin(String field, Node node) {
    origins.put(field, yaml.at(node));
  }

  /** Returns whether the entry is {@link #NONE}, and records its position if so. */
  boolean readNone(String field, YamlFile.Entry entry) {
    boolean isNone = entry.node() instanceof ScalarNode text && text.getValue().equals(NONE);
    if (isNone) {
      recordOrigin(field, entry.node());
    }
    return isNone;
  }

  Map<String, String> origins() {
    return origins;
  }

  /**
   * Sets a field to the entry's value. An empty or invalid value leaves the field unset.
   *
   * @param key the name used in error messages
   * @param field the name that the cluster uses for the field
   */
  void read(
      String key, String field, YamlFile.Entry entry, WireField wire, Message.Builder message) {
    recordOrigin(field, entry.node());
    yaml.scalar(key, entry.node())
        .ifPresent(text ->
            errors.parse(
                key,
                text,
                value -> {
                  wire.read(message, value);
                  return value;
                }));
  }
}
