package io.baton.cli.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.files.InvalidSettingsException;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.Spread;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Verifies that settings that are declared only in the protobuf definition are also keys of a group
 * file.
 */
final class AdditionalKeysTest {
  private static GroupSpec read(String lines) throws InvalidSettingsException {
    return SpecFile.read("g.yaml", "group: orders\n" + lines, Map.of()).get(0).spec();
  }

  @Test
  void aFieldIsReadByItsName() throws InvalidSettingsException {
    GroupSpec spec = read("mode: n-active\nslots: 2\nspread: host\ngather: 1500ms\n");

    assertThat(spec.getSpread()).isEqualTo(Spread.SPREAD_HOST);
    assertThat(spec.getGatherMillis()).isEqualTo(1_500);
    assertThat(spec.hasHistoryMillis()).isFalse();
  }

  @Test
  void anErrorListsTheAllowedValues() {
    assertThatThrownBy(() -> read("spread: planet\n"))
        .hasMessageContaining("spread: 'planet' is not one of none, host, zone");
    assertThatThrownBy(() -> read("history: soon\n")).hasMessageContaining("history");
  }

  @Test
  void aSettingIsWrittenOnlyIfTheSpecHasIt() {
    GroupSpec spec =
        GroupSpec.newBuilder()
            .setMode(Mode.MODE_SHARDED)
            .setHistoryMillis(10_000)
            .setGatherMillis(0)
            .build();

    assertThat(SpecText.lines("orders", spec))
        .contains("history: 10s", "gather: 0ms")
        .noneMatch(line -> line.startsWith("spread"));
  }

  @Test
  void aRejectionByTheClusterPointsToItsPositionInTheFile() throws InvalidSettingsException {
    GroupFile file = SpecFile.read("g.yaml", "group: orders\nhistory: 5s\n", Map.of()).get(0);

    assertThat(file.formatRejection(refusal("requires feature level 2")))
        .isEqualTo("g.yaml:2:10: history: requires feature level 2");
    assertThat(file.formatRejection(refusal("5000 is not between 3600000 and 86400000")))
        .isEqualTo("g.yaml:2:10: history: 5s is not between 1h and 24h");
  }

  private static ErrorDetail refusal(String message) {
    return ErrorDetail.newBuilder().setField("spec.history_millis").setMessage(message).build();
  }
}
