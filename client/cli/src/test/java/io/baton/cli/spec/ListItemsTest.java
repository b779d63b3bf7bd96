package io.baton.cli.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.files.InvalidSettingsException;
import io.baton.proto.v1.GroupSpec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Lists of values in a group file keep every item, as they did in release 0.1.0. */
class ListItemsTest {
  @Test
  void anArgumentThatExpandsToNothingKeepsItsPosition() throws InvalidSettingsException {
    assertThat(command("[/bin/check, --user, \"${U:-}\", --db, \"${BLANK}\", main]"))
        .containsExactly("/bin/check", "--user", "", "--db", " ", "main");
  }

  @Test
  void emptyAndNullArgumentsAreTakenLiterally() throws InvalidSettingsException {
    assertThat(command("[ls, ~, null, NULL, '']")).containsExactly("ls", "~", "null", "NULL", "");
    assertThat(command("\n      - ls\n      -\n      - last")).containsExactly("ls", "", "last");
  }

  @Test
  void anEmptyZoneIsPassedOnForTheClusterToReject() throws InvalidSettingsException {
    assertThat(spec("zones: [\"${FIRST:-}\", null, south]").getPreference().getZonesList())
        .containsExactly("", "null", "south");
  }

  @Test
  void anItemThatIsNotASingleValueIsRejectedWithItsPosition() {
    assertThatThrownBy(() -> spec("zones: [north, [south]]"))
        .hasMessageContaining("g.yaml:2:16: zones: expected a single value");
  }

  private static List<String> command(String list) throws InvalidSettingsException {
    GroupSpec spec = spec("checks:\n  script:\n    command: " + list);
    return spec.getChecks().getChecks(0).getCommand().getArgvList();
  }

  private static GroupSpec spec(String settings) throws InvalidSettingsException {
    return SpecFile.read("g.yaml", "group: g\n" + settings, Map.of("BLANK", " ")).get(0).spec();
  }
}
