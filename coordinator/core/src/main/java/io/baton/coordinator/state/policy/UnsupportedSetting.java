package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.spec.GroupCheck;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.Preference;
import io.baton.coordinator.state.spec.ReplicationMode;
import io.baton.files.internal.HttpOptions;
import io.baton.files.internal.MetadataKeys;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A protection in a group's settings that a member has declared it cannot provide. Whichever of the
 * two comes second is refused, the setting or the member, so that nobody relies on the protection.
 */
public enum UnsupportedSetting {
  COMMAND_CHECKS(
      MetadataKeys.UNSUPPORTED_COMMAND_CHECKS,
      "would not run the group's command check, or its http check that may write; add --spec-commands to baton run, or use another kind of check"),
  MAX_LAG(
      MetadataKeys.UNSUPPORTED_MAX_LAG,
      "reports no position, so max-lag would have no effect; use baton run --recipe, or set max-lag to any"),
  /** An agent of 0.6.0 cannot declare this, so later ones declare their support instead. */
  HTTP_OPTIONS(
      MetadataKeys.HTTP_OPTIONS,
      "would not run an http check that has more than a URL; upgrade it to Baton 0.7.0 or later");

  private final String word;
  private final String explanation;

  UnsupportedSetting(String word, String explanation) {
    this.word = word;
    this.explanation = explanation;
  }

  /** Returns the settings of the spec that a member with this metadata does not support. */
  public static List<UnsupportedSetting> in(GroupSpec spec, Map<String, String> metadata) {
    List<String> declared =
        List.of(metadata.getOrDefault(MetadataKeys.UNSUPPORTED, "").split(",", -1));
    return Stream.of(values())
        .filter(setting ->
            setting == HTTP_OPTIONS
                ? !metadata.containsKey(setting.word)
                : declared.contains(setting.word))
        .filter(setting -> setting.isSetIn(spec))
        .toList();
  }

  /** Returns whether the spec has this setting. Replication has its own rules for such members. */
  public boolean isSetIn(GroupSpec spec) {
    return switch (this) {
      case COMMAND_CHECKS ->
          spec.checks().stream()
              .anyMatch(check ->
                  check.kind() == GroupCheck.Kind.COMMAND
                      || (check.hasHttpOptions() && HttpOptions.in(check.target()).mayWrite()));
      case HTTP_OPTIONS -> spec.checks().stream().anyMatch(GroupCheck::hasHttpOptions);
      case MAX_LAG ->
          spec.preference().maxLag() != Preference.ANY_LAG
              && ReplicationMode.of(spec) == ReplicationMode.NONE;
    };
  }

  /** Returns the reason for a refusal, with the remedy. */
  public String explain(String member) {
    return "member " + member + " " + explanation;
  }
}
