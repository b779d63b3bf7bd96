package io.baton.coordinator.state.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class SpecDifferenceTest {
  @Test
  void aChangedPasswordIsAChangeButIsNotRecorded() {
    Map<String, String> details =
        SpecDifference.details(
            command("/bin/cli", "-a", "hunter2", "-phunter2", "http://u:hunter2@h/", "6379"),
            command("/bin/cli", "-a", "hunter3", "-phunter3", "http://u:hunter3@h/", "6379"));

    assertThat(details.get("old.checks.c.command"))
        .isEqualTo("[\"/bin/cli\", \"-a\", ***, ***, \"http://u:***@h/\", \"6379\"]");
    assertThat(details.toString()).doesNotContain("hunter");
  }

  @Test
  void aLargeChangeIsCutAndKeepsTheGroupsOwnSettings() {
    Map<String, Preference.MemberPreference> members = new TreeMap<>();
    for (int i = 0; i < StateLimits.MAX_PREFERENCES; i++) {
      members.put("m" + i, new Preference.MemberPreference(1, 0));
    }
    Preference preference = new Preference(List.of("z".repeat(5_000)), 1, members);

    Map<String, String> details =
        SpecDifference.details(GroupSpec.DEFAULT, spec(preference, List.of()));

    assertThat(details).containsEntry("new.max-lag", "1");
    assertThat(Integer.parseInt(details.get("omitted"))).isGreaterThan(900);
    assertThat(details.toString()).hasSizeLessThan(3_000);
  }

  @Test
  void whatARaiseOfTheLevelChangesIsRecorded() {
    GroupSpec stored = GroupSpec.DEFAULT.withSettings(Map.of(GroupSetting.REPLICATION, 3L));

    assertThat(SpecDifference.details(stored, ReplicatedDefaults.countProgress(stored)))
        .containsEntry("old.deadlines", "fixed")
        .containsEntry("new.last-standby-timeout", "10s");
  }

  private static GroupSpec command(String... arguments) {
    GroupCheck check =
        new GroupCheck("c", GroupCheck.Kind.COMMAND, List.of(arguments), 0, 1, 1, 1, 1);
    return spec(Preference.NONE, List.of(check));
  }

  private static GroupSpec spec(Preference preference, List<GroupCheck> checks) {
    return new GroupSpec(
        GroupMode.ACTIVE_PASSIVE,
        1,
        1,
        5_000,
        0,
        30_000,
        10_000,
        16,
        FailoverPolicy.DEFAULT,
        preference,
        checks,
        Map.of(),
        "");
  }
}
