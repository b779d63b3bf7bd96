package io.baton.cli.spec;

import io.baton.files.Expansion;
import io.baton.files.InvalidSettingsException;
import io.baton.files.Mistakes;
import io.baton.files.YamlFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.nodes.Node;

/**
 * Parses a group file. Each YAML document is one group or a list of groups.
 *
 * <p>The cluster validates the values. If the CLI did too, an older CLI would enforce outdated
 * limits.
 */
public final class SpecFile {
  /** The section of a service file that is not part of the group, and is skipped here. */
  public static final String RUN = "run";

  private SpecFile() {}

  /**
   * Parses all groups, or reports every error in the file.
   *
   * @param name the file name to use in error messages
   * @param environment the variables for {@code ${VAR}} and {@code ${VAR:-default}}
   * @throws InvalidSettingsException if the file is invalid; it has one line per error, with the
   *     file, line, column, key and allowed values
   */
  public static List<GroupFile> read(String name, String text, Map<String, String> environment)
      throws InvalidSettingsException {
    Mistakes errors = new Mistakes();
    YamlFile yaml = new YamlFile(name, errors, new Expansion(environment));
    List<Node> roots =
        yaml.parseAll(text).stream().flatMap(root -> YamlFile.items(root).stream()).toList();
    if (roots.isEmpty() && errors.none()) {
      errors.add(name + ":1:1", "the file is empty; expected one document per group");
    }
    List<GroupFile> groups = new ArrayList<>();
    Map<String, String> seen = new HashMap<>();
    for (Node root : roots) {
      Optional<GroupFile> group = new SpecReader(yaml, errors, root).read();
      group.ifPresent(read -> {
        String before = seen.putIfAbsent(read.name(), read.originOf(SpecReader.NAME_FIELD));
        if (before != null) {
          errors.add(
              read.originOf(SpecReader.NAME_FIELD),
              "group: '" + read.name() + "' is defined twice, first at " + before);
        }
        groups.add(read);
      });
    }
    errors.throwIfAny();
    return groups;
  }
}
