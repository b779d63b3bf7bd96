package io.baton.run.postgres.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ServerSettingsTest {
  @Test
  void theCommandNamesTheFilesButNoManagedSetting() {
    assertThat(ServerCommand.parse(List.of("-D", "a", "-Db", "--config-file=c=d"), "e"))
        .isEqualTo(new ServerCommand("b", "c=d"));
    assertThatThrownBy(() -> ServerCommand.parse(List.of("-c", "Primary_Conninfo=x"), "e"))
        .hasMessageContaining("Baton manages primary_conninfo");
  }

  @Test
  void onlyManagedSettingsAreRemovedFromAlterSystem() {
    String kept = "# primary_conninfo\napp.primary_conninfo = 'x'\n";

    assertThat(
            ServerSettings.withoutOverrides(
                "primary_slot_name = 'a'\n" + kept + " SYNCHRONOUS_standby_names=''"))
        .isEqualTo(kept);
  }

  @Test
  void aPrimaryHasNoSettingThatGovernsOtherProgramsReplication() {
    assertThat(ServerSettings.mainFile("f") + ServerSettings.options(18, "f", "c", Map.of()))
        .doesNotContain("max_slot_wal_keep_size", "wal_receiver_", "wal_retrieve_", "wal_sender_");
  }

  @Test
  void limitsAreRaisedButNeverLowered() {
    Map<String, Long> raised =
        ServerSettings.exceeding(Map.of("a", 100L, "b", 8L), Map.of("a", 20L, "b", 9L));

    assertThat(ServerSettings.options(15, "f", "c", raised))
        .contains("a=100", "promote_trigger_file=", "restore_command=")
        .doesNotContain("b=8");
    assertThat(ServerSettings.options(16, "f", "c", raised))
        .doesNotContain("promote_trigger_file=");
  }

  @Test
  void placeholdersAreExpandedAsPostgresDoes() {
    assertThat(ServerSettings.expand("cp %p %%f/%f %Y %", "N", "P")).isEqualTo("cp P %f/N %Y %");
  }

  @Test
  void slotNamesAreThoseOfEarlierReleases() {
    assertThat(SlotNames.join(List.of("b", "db-1", "DB.1")))
        .isEqualTo("baton_b,baton_db_1_4476ec01,baton_db_1_871ccd92");
  }
}
