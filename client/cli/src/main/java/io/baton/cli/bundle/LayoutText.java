package io.baton.cli.bundle;

import io.baton.files.Expansion;
import io.baton.files.InputLimit;
import io.baton.files.InvalidSettingsException;
import io.baton.files.Mistakes;
import io.baton.files.YamlFile;
import io.baton.files.YamlText;
import io.baton.tls.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.nodes.Node;

/** A coordinator's configuration, or the part of it that describes a {@link ClusterLayout}. */
public record LayoutText(String source, String text) {
  /** Reads a file. */
  public static LayoutText read(Path file) throws IOException {
    String source = file.toString();
    try {
      return new LayoutText(source, YamlText.decode(source, InputLimit.SMALL_FILE.read(file)));
    } catch (InvalidSettingsException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Returns the layout, or throws an exception that names the source. */
  public ClusterLayout parse() throws IOException {
    Mistakes mistakes = new Mistakes();
    YamlFile yaml = new YamlFile(source, mistakes, new Expansion(Map.of()));
    try {
      Optional<Node> parsed = yaml.parse(text);
      mistakes.throwIfAny();
      Node root = parsed.orElseThrow(() -> new IllegalArgumentException("it is empty"));
      List<CoordinatorHost> hosts = new ArrayList<>();
      for (Node each : yaml.list("coordinators", child(yaml, root, "coordinators"))) {
        hosts.add(
            new CoordinatorHost(
                value(yaml, each, "id"),
                address(yaml, each, "api"),
                address(yaml, each, "http"),
                address(yaml, each, "raft")));
      }
      mistakes.throwIfAny();
      return new ClusterLayout(
          value(yaml, root, "cluster"), hosts, yaml.entries("", root).containsKey("bootstrap"));
    } catch (InvalidSettingsException | IllegalArgumentException e) {
      throw new IOException("cannot read the coordinators in " + source + ": " + e.getMessage(), e);
    }
  }

  /** Returns {@code node.id}, or an empty string if the text has none. */
  public String nodeId() {
    YamlFile yaml = new YamlFile(source, new Mistakes(), new Expansion(Map.of()));
    return yaml.parse(text)
        .map(root -> yaml.entries("", root).get("node"))
        .map(node -> yaml.entries("", node.node()).get("id"))
        .flatMap(id -> yaml.scalar("id", id.node()))
        .map(id -> id.value())
        .orElse("");
  }

  /** Returns the text with the layout's list of coordinators. The other lines stay. */
  public String withCoordinatorsOf(ClusterLayout layout) {
    List<String> lines = new ArrayList<>(text.lines().toList());
    int start = 0;
    while (start < lines.size() && !lines.get(start).matches("coordinators *:.*")) {
      start++;
    }
    int end = Math.min(start + 1, lines.size());
    for (int i = end; i < lines.size() && lines.get(i).matches("([ #-].*)?"); i++) {
      if (!lines.get(i).matches(" *(#.*)?")) {
        end = i + 1;
      }
    }
    lines.subList(start, end).clear();
    lines.add(start, layout.list().stripTrailing());
    return String.join("\n", lines) + "\n";
  }

  private static HostPort address(YamlFile yaml, Node entry, String key) {
    Node node = child(yaml, entry, key);
    return HostPort.parse(
        YamlFile.isMapping(node) ? value(yaml, node, "advertise") : value(yaml, entry, key));
  }

  private static String value(YamlFile yaml, Node parent, String key) {
    return yaml.scalar(key, child(yaml, parent, key))
        .orElseThrow(() -> new IllegalArgumentException(key + " has no value"))
        .value();
  }

  private static Node child(YamlFile yaml, Node parent, String key) {
    YamlFile.Entry entry = yaml.entries("", parent).get(key);
    if (entry == null) {
      throw new IllegalArgumentException(key + " is missing");
    }
    return entry.node();
  }
}
