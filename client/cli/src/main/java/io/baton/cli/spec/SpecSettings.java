package io.baton.cli.spec;

import io.baton.proto.v1.Check;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Preference;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Converts a group's spec to the flat keys and values of {@code AgentBuilder.createGroup}. */
public final class SpecSettings {
  private SpecSettings() {}

  /** Returns the settings for the fields that are set. */
  public static Map<String, String> of(GroupSpec spec) {
    Map<String, String> settings = new LinkedHashMap<>();
    for (SpecKey key : SpecKey.ALL) {
      key.wire().plainText(spec).ifPresent(text -> settings.put(key.name(), text));
    }
    addPreference(spec.getPreference(), settings);
    for (Check check : spec.getChecks().getChecksList()) {
      String prefix = CheckReader.CHECKS + "." + check.getName() + ".";
      for (CheckKey key : CheckKey.ALL) {
        key.wire().plainText(check).ifPresent(text -> settings.put(prefix + key.name(), text));
      }
      check
          .getHttp()
          .getHeadersMap()
          .forEach((name, text) -> settings.put(prefix + CheckReader.HEADERS + "." + name, text));
      addList(prefix + CheckReader.COMMAND, check.getCommand().getArgvList(), settings);
      // A check without any value must still reach the coordinators, which reject it.
      settings.putIfAbsent(prefix + "interval", "");
    }
    return settings;
  }

  private static void addPreference(Preference preference, Map<String, String> settings) {
    addList(PreferenceReader.ZONES, preference.getZonesList(), settings);
    if (preference.hasMaxLag()) {
      settings.put(PreferenceReader.MAX_LAG, Long.toString(preference.getMaxLag()));
    }
    preference
        .getMembersMap()
        .forEach((id, member) -> {
          String prefix = PreferenceReader.MEMBERS + "." + id + ".";
          settings.put(prefix + PreferenceReader.PRIORITY, Integer.toString(member.getPriority()));
          if (member.getWeight() != 0) {
            settings.put(prefix + PreferenceReader.WEIGHT, Integer.toString(member.getWeight()));
          }
        });
  }

  private static void addList(String key, List<String> items, Map<String, String> settings) {
    for (int i = 0; i < items.size(); i++) {
      settings.put(key + "." + i, items.get(i));
    }
  }
}
