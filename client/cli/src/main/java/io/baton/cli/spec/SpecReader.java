package io.baton.cli.spec;

import io.baton.files.Mistakes;
import io.baton.files.YamlFile;
import io.baton.files.internal.GroupKey;
import io.baton.files.internal.WireField;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.nodes.Node;

/**
 * Reads one group from a YAML document. Reports values that cannot be parsed and keys that do not
 * apply. The cluster validates the ranges of values.
 */
final class SpecReader {
  static final String NAME = "group";
  static final String NAME_FIELD = "name";

  private final FieldReader reader;
  private final Node root;
  private final GroupSpec.Builder spec = GroupSpec.newBuilder();

  SpecReader(YamlFile yaml, Mistakes errors, Node root) {
    this.reader = new FieldReader(yaml, errors);
    this.root = root;
  }

  /**
   * Returns the group, or empty if its name cannot be read. Errors are added to the error list in
   * either case.
   */
  Optional<GroupFile> read() {
    if (!YamlFile.isMapping(root)) {
      reader.addError(reader.yaml().at(root), "the group: expected keys and values");
      return Optional.empty();
    }
    Set<String> accepted = known();
    accepted.add(SpecFile.RUN);
    Map<String, YamlFile.Entry> entries = reader.yaml().settings("the group", root, "", accepted);
    Optional<String> name = name(entries);
    for (SpecKey key : SpecKey.ALL) {
      YamlFile.Entry entry = entries.get(key.name());
      if (entry != null) {
        reader.read(key.name(), SpecKey.SPEC + key.field(), entry, key.wire(), spec);
      }
    }
    new PreferenceReader(reader).read(entries).ifPresent(spec::setPreference);
    new CheckReader(reader).read(entries.get(CheckReader.CHECKS)).ifPresent(spec::setChecks);
    validateKeysForMode(entries);
    return name.map(
        groupName -> new GroupFile(groupName, spec.build(), origin(), reader.origins()));
  }

  private String origin() {
    return reader.yaml().at(root);
  }

  /** All keys of a group. */
  static Set<String> known() {
    Set<String> known = new LinkedHashSet<>();
    known.add(NAME);
    SpecKey.ALL.forEach(key -> known.add(key.name()));
    known.addAll(PreferenceReader.KEYS);
    known.add(CheckReader.CHECKS);
    return known;
  }

  private Optional<String> name(Map<String, YamlFile.Entry> entries) {
    YamlFile.Entry entry = entries.get(NAME);
    if (entry == null) {
      reader.addError(origin(), NAME + ": is required; set it to the group's name");
      return Optional.empty();
    }
    reader.recordOrigin(NAME_FIELD, entry.node());
    return reader.yaml().scalar(NAME, entry.node()).map(text -> text.value().strip());
  }

  private void validateKeysForMode(Map<String, YamlFile.Entry> entries) {
    if (entries.containsKey("mode") && spec.getMode() == Mode.MODE_UNSPECIFIED) {
      return; // The mode is invalid, which has already been reported.
    }
    Mode mode = spec.getMode() == Mode.MODE_UNSPECIFIED ? Mode.MODE_ACTIVE_PASSIVE : spec.getMode();
    for (SpecKey key : SpecKey.ALL) {
      YamlFile.Entry entry = entries.get(key.name());
      if (entry != null && !key.modes().contains(mode)) {
        reader.addError(
            entry.keyOrigin(),
            key.name()
                + ": does not apply to mode "
                + modeName(mode)
                + ", only to "
                + modesOf(key));
      }
    }
    YamlFile.Entry modeEntry = entries.get("mode");
    if (modeEntry != null && SpecKey.WITH_SLOTS.contains(mode) && !entries.containsKey("slots")) {
      reader.addError(
          reader.yaml().at(modeEntry.node()),
          "mode: " + modeName(mode) + " needs slots, a whole number above 0");
    }
  }

  private static String modeName(Mode mode) {
    return WireField.of(GroupKey.MODE)
        .write(GroupSpec.newBuilder().setMode(mode), SpecText::quoted);
  }

  private static String modesOf(SpecKey key) {
    return List.of(Mode.values()).stream()
        .filter(key.modes()::contains)
        .map(SpecReader::modeName)
        .collect(Collectors.joining(" and "));
  }
}
