package io.baton.cli.spec;

import io.baton.proto.v1.Check;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A key of a check in a group's file that holds one value.
 *
 * @param name in the file
 * @param field as the cluster calls it where it refuses one
 * @param kind of the checks that it is for; empty: all
 */
record CheckKey(String name, String field, String kind, WireField wire) {
  private static final String MIN_FREE = "min-free";

  /** In the order in which a file is written; a command, which is a list, is none of them. */
  static final List<CheckKey> ALL =
      List.of(
          key("http", "http", "http.url"),
          key("tcp", "tcp", "tcp.address"),
          key("grpc", "grpc", "grpc.address"),
          key("service", "grpc", "grpc.service"),
          key("disk", "disk", "disk.path"),
          key(MIN_FREE, "min_free_bytes", "disk.min_free_bytes"),
          key("interval", "interval_millis", "interval_millis"),
          key("timeout", "timeout_millis", "timeout_millis"),
          key("rise", "rise", "rise"),
          key("fall", "fall", "fall"));

  private static CheckKey key(String name, String field, String path) {
    String kind = path.contains(".") ? path.substring(0, path.indexOf('.')) : "";
    return new CheckKey(name, field, kind, WireField.of(Check.getDescriptor(), path));
  }

  /** As a file says {@code checks.web.interval_millis}, or what is no key as it is. */
  static String nameOf(String path) {
    String field = path.substring(path.lastIndexOf('.') + 1);
    return ALL.stream()
        .filter(key -> key.field().equals(field))
        .findFirst()
        .map(key -> path.substring(0, path.length() - field.length()) + key.name())
        .orElse(path);
  }

  /** All keys of a check. */
  static Set<String> names() {
    Set<String> names = new LinkedHashSet<>(CheckReader.KINDS);
    ALL.forEach(key -> names.add(key.name()));
    return names;
  }

  /** {@code {http: "http://127.0.0.1:8080/health", interval: 2s, ...}}. */
  static String write(Check check) {
    String kind = check.getKindCase().name().toLowerCase(Locale.ROOT);
    String keys =
        ALL.stream()
            .filter(key -> key.goesWith(kind) && !key.isLeftToItsDefault(check))
            .map(key -> key.name() + ": " + key.wire().write(check))
            .collect(Collectors.joining(", "));
    String command =
        check.getCommand().getArgvList().stream()
            .map(SpecText::quoted)
            .collect(Collectors.joining(", "));
    return kind.equals(CheckReader.COMMAND)
        ? "{" + kind + ": [" + command + "]" + (keys.isEmpty() ? "" : ", " + keys) + "}"
        : "{" + keys + "}";
  }

  private boolean isLeftToItsDefault(Check check) {
    return kind.isEmpty() && wire.write(check).equals(wire.write(Check.getDefaultInstance()));
  }

  boolean goesWith(String ofKind) {
    return kind.isEmpty() || kind.equals(ofKind);
  }

  boolean isNeededBy(String ofKind) {
    return name.equals(MIN_FREE) && kind.equals(ofKind);
  }
}
