package io.baton.coordinator.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.coordinator.config.ConfigLoader;
import io.baton.coordinator.config.ServerConfig;
import io.baton.coordinator.config.TestSources;
import io.baton.coordinator.launch.ServerArguments.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServerArgumentsTest {
  private static ServerArguments parse(String... arguments) throws UsageException {
    return ServerArguments.parse(List.of(arguments));
  }

  @Test
  void treatsOtherFlagsAsConfigurationKeys() throws UsageException {
    ServerArguments parsed =
        parse("server", "--config", "baton.yaml", "--node.id=n1", "--node.data-dir", "/d");

    assertThat(parsed.config()).isEqualTo("baton.yaml");
    assertThat(parsed.dev()).isFalse();
    assertThat(parsed.flags()).isEqualTo(Map.of("node.id", "n1", "node.data-dir", "/d"));
  }

  @Test
  void parsesTheCommandLineOfTheShippedSystemdUnit() throws UsageException, IOException {
    String unit =
        Files.readString(Path.of("../../deploy/src/main/dist/examples/baton-server.service"));
    String start =
        unit.lines().filter(line -> line.startsWith("ExecStart=")).findFirst().orElseThrow();

    String[] words = start.split(" ", -1);
    assertThat(words[0]).isEqualTo("ExecStart=/opt/baton/bin/baton");
    assertThat(parse(Arrays.copyOfRange(words, 1, words.length)).config())
        .isEqualTo("/etc/baton/baton.yaml");
  }

  @Test
  void theServerSubcommandIsOptional() throws UsageException {
    assertThat(parse("--dev").dev()).isTrue();
    assertThat(parse("--help").help()).isTrue();
    assertThat(parse("server", "--version").version()).isTrue();
  }

  @Test
  void rejectsInvalidArguments() {
    assertThatThrownBy(() -> parse("server"))
        .isInstanceOf(UsageException.class)
        .hasMessage("specify either --config FILE or --dev");
    assertThatThrownBy(() -> parse("--dev", "--config=x")).isInstanceOf(UsageException.class);
    assertThatThrownBy(() -> parse("--dev", "--check")).hasMessageContaining("--config");
    assertThatThrownBy(() -> parse("--config")).hasMessage("--config needs a value");
    assertThatThrownBy(() -> parse("--config=x", "--api=h:1")).hasMessageContaining("--dev");
    assertThatThrownBy(() -> parse("--dev", "n1")).hasMessage("unexpected argument 'n1'");
    assertThatThrownBy(() -> parse("--dev", "--prepare")).hasMessageContaining("the only option");
  }

  @Test
  void devModeGeneratesAValidConfiguration() throws Exception {
    ServerConfig config =
        ConfigLoader.load(
                TestSources.of(
                    DevMode.configuration("127.0.0.1:7010", "host"),
                    Map.of(),
                    Map.of("node.data-dir", "/d"),
                    "host"))
            .config();

    assertThat(config.localEntry().api().bind()).hasToString("127.0.0.1:7010");
    assertThat(config.localEntry().http().bind()).hasToString("127.0.0.1:7011");
    assertThat(config.localEntry().raft().bind()).hasToString("127.0.0.1:7012");
    for (String api :
        List.of("7000", "a:0", "a:65534", "a_b:1", "a\":1", "::1:1", "a:secret@b:1")) {
      assertThatThrownBy(() -> DevMode.configuration(api, "host"))
          .isInstanceOf(UsageException.class)
          .hasMessageStartingWith("--api: ")
          .hasMessageNotContaining("secret");
    }
  }

  @Test
  void theBuildVersionIsAvailable() {
    assertThat(BuildVersion.current()).matches("\\d+\\.\\d+.*");
  }

  @Test
  void systemdNeverStopsRestartingTheShippedUnits() throws IOException {
    for (String name : new String[] {"baton-server.service", "baton-run@.service"}) {
      assertThat(Files.readAllLines(Path.of("../../deploy/src/main/dist/examples", name)))
          .containsSubsequence("[Unit]", "StartLimitIntervalSec=0", "[Service]");
    }
  }
}
