package io.baton.cli.spec;

import io.baton.files.YamlFile;
import io.baton.files.internal.GroupKey;
import io.baton.files.internal.WireField;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.MemberPreference;
import io.baton.proto.v1.Preference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the placement preferences of a group file: {@code zones}, {@code max-lag} and {@code
 * members}.
 */
final class PreferenceReader {
  static final String ZONES = "zones";
  static final String MAX_LAG = GroupKey.MAX_LAG.key();
  static final String MEMBERS = "members";
  static final String PRIORITY = GroupKey.PRIORITY.key();
  static final String WEIGHT = GroupKey.WEIGHT.key();
  static final List<String> KEYS = List.of(ZONES, MAX_LAG, MEMBERS);

  /** The keys of one entry under {@link #MEMBERS}. */
  static final List<String> MEMBER_KEYS = List.of(PRIORITY, WEIGHT);

  static final String FIELD = SpecKey.SPEC + "preference.";

  private final FieldReader reader;
  private final GroupSpec.Builder spec = GroupSpec.newBuilder();
  private final Preference.Builder preference = spec.getPreferenceBuilder();

  PreferenceReader(FieldReader reader) {
    this.reader = reader;
  }

  /** Returns the preferences, or empty if the file has none of their keys. */
  Optional<Preference> read(Map<String, YamlFile.Entry> entries) {
    if (KEYS.stream().noneMatch(entries::containsKey)) {
      return Optional.empty();
    }
    readZones(entries.get(ZONES));
    readMaxLag(entries.get(MAX_LAG));
    readMembers(entries.get(MEMBERS));
    return Optional.of(preference.build());
  }

  private void readZones(YamlFile.@Nullable Entry entry) {
    if (entry == null) {
      return;
    }
    reader.recordOrigin(FIELD + ZONES, entry.node());
    reader.yaml().values(ZONES, entry.node()).forEach(zone -> preference.addZones(zone.value()));
  }

  private void readMaxLag(YamlFile.@Nullable Entry entry) {
    if (entry != null) {
      reader.read(MAX_LAG, FIELD + "max_lag", entry, WireField.of(GroupKey.MAX_LAG), spec);
    }
  }

  private void readMembers(YamlFile.@Nullable Entry entry) {
    if (entry == null) {
      return;
    }
    reader.recordOrigin(FIELD + MEMBERS, entry.node());
    reader.yaml().entries(MEMBERS, entry.node()).forEach(this::member);
  }

  private void member(String id, YamlFile.Entry entry) {
    String path = MEMBERS + "." + id;
    if (reader.readNone(FIELD + path, entry)) {
      return;
    }
    Map<String, YamlFile.Entry> settings =
        reader.yaml().settings(path, entry.node(), path + ".", MEMBER_KEYS);
    MemberPreference.Builder member = MemberPreference.newBuilder();
    settings.forEach((key, value) -> {
      WireField wire = WireField.named(GroupKey.Section.MEMBER, key);
      reader.read(path + "." + key, FIELD + path + "." + key, value, wire, member);
    });
    preference.putMembers(id, member.build());
  }
}
