package io.baton.coordinator.state;

import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupCheck;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.Preference;
import io.baton.coordinator.state.spec.Preference.MemberPreference;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds a group spec from the options of a scenario command. Omitted options keep their current
 * values.
 */
public final class SpecWords {
  private SpecWords() {}

  public static GroupSpec spec(ScenarioWords words, GroupSpec current) {
    GroupMode mode = GroupMode.valueOf(enumName(words, "mode", current.mode().name()));
    GroupSpec base =
        mode == current.mode() ? current : GroupSpec.of(mode, mode.hasSlotPerMember() ? 0 : 1);
    return new GroupSpec(
        mode,
        (int) words.option("slots", base.slots()),
        (int) words.option("min-active", base.minActive()),
        words.option("ttl", base.ttlMillis()),
        base.keepaliveMillis(),
        base.promoteMillis(),
        words.option("demote", base.demoteMillis()),
        (int) words.option("max-moves", base.maxMoves()),
        failover(words, base.failover()),
        preference(words, base.preference()),
        checks(words, base.checks()),
        settings(words, base.settings()),
        base.unknownFields());
  }

  private static Map<GroupSetting, Long> settings(
      ScenarioWords words, Map<GroupSetting, Long> current) {
    TreeMap<GroupSetting, Long> settings = new TreeMap<>(current);
    words
        .optionsWithPrefix("set.")
        .forEach((name, value) -> settings.put(GroupSetting.valueOf(name), Long.valueOf(value)));
    return settings;
  }

  /**
   * Returns the checks. The option {@code tcp=db:5432} replaces them with one TCP check named "db".
   */
  private static List<GroupCheck> checks(ScenarioWords words, List<GroupCheck> current) {
    String address = words.option("tcp", "");
    return address.isEmpty()
        ? current
        : List.of(
            new GroupCheck("db", GroupCheck.Kind.TCP, List.of(address), 0, 2_000, 1_000, 1, 3));
  }

  private static FailoverPolicy failover(ScenarioWords words, FailoverPolicy current) {
    return new FailoverPolicy(
        FailoverPolicy.Kind.valueOf(enumName(words, "failover", current.kind().name())),
        words.option("grace", current.disconnectGraceMillis()),
        words.option("lock-delay", current.lockDelayMillis()),
        words.option("cool-down", current.coolDownMillis()),
        (int) words.option("flap-budget", current.flapBudget()),
        current.flapWindowMillis(),
        FailoverPolicy.Failback.valueOf(enumName(words, "failback", current.failback().name())),
        FailoverPolicy.CoordinatorLoss.valueOf(
            enumName(words, "on-loss", current.onCoordinatorLoss().name())));
  }

  private static Preference preference(ScenarioWords words, Preference current) {
    String zones = words.option("zones", String.join(",", current.zones()));
    Map<String, MemberPreference> members = new TreeMap<>(current.members());
    words
        .optionsWithPrefix("priority.")
        .forEach((member, value) ->
            members.merge(
                member,
                new MemberPreference(Integer.parseInt(value), 0),
                (existing, update) -> new MemberPreference(update.priority(), existing.weight())));
    words
        .optionsWithPrefix("weight.")
        .forEach((member, value) ->
            members.merge(
                member,
                new MemberPreference(0, Integer.parseInt(value)),
                (existing, update) -> new MemberPreference(existing.priority(), update.weight())));
    return new Preference(
        zones.isEmpty() ? List.of() : List.of(zones.split(",")),
        words.option("max-lag", current.maxLag()),
        new TreeMap<>(members));
  }

  private static String enumName(ScenarioWords words, String name, String defaultValue) {
    return words.option(name, defaultValue).toUpperCase(Locale.ROOT).replace('-', '_');
  }
}
