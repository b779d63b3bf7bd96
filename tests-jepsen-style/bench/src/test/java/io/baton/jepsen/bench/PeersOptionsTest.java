package io.baton.jepsen.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.ParameterException;

class PeersOptionsTest {
  private static final Path HERE = Path.of("here");

  @TempDir Path folder;

  @Test
  void everythingIsOptional() {
    PeersOptions options = PeersOptions.parse(List.of(), HERE);

    assertThat(options.homes()).isEqualTo(Map.of("Baton", HERE));
    assertThat(options.only()).isEmpty();
    assertThat(options.rounds()).isEqualTo(3);
    assertThat(options.page()).isNull();
  }

  @Test
  void treatsAnotherBatonVersionAsASeparateSystem() throws IOException {
    Path command = Files.createDirectories(folder.resolve("bin")).resolve("baton");
    Files.createFile(command);
    assertThat(command.toFile().setExecutable(true)).isTrue();

    PeersOptions options =
        PeersOptions.parse(
            List.of(
                "--only", "Baton,etcd", "--home", "1.0=" + folder, "--rounds", "2", "--page", "p"),
            HERE);

    assertThat(options.homes())
        .containsExactly(Map.entry("Baton", HERE), Map.entry("Baton 1.0", folder));
    assertThat(options.names())
        .filteredOn(options::isIncluded)
        .containsExactly("Baton", "Baton 1.0", "etcd");
    assertThat(options.rounds()).isEqualTo(2);
    assertThat(options.page()).isEqualTo(Path.of("p"));
  }

  @Test
  void anOptionAfterQuickOverridesIt() {
    assertThat(PeersOptions.parse(List.of("--quick", "--rounds", "7"), HERE).rounds()).isEqualTo(7);
  }

  @Test
  void quickOverridesEarlierRoundsAndSkipsTheLargeMeasurements() {
    PeersOptions options = PeersOptions.parse(List.of("--rounds", "7", "--quick", "--quick"), HERE);

    assertThat(options.rounds()).isEqualTo(1);
    assertThat(options.large()).isFalse();
  }

  @Test
  void rejectsAnInvalidOptionAndNamesIt() {
    assertRejected("Unknown options: '--hom', 'x'", "--hom", "x");
    assertRejected("Missing required parameter for option '--rounds'", "--rounds");
    assertRejected("--rounds: '0' is not a number from 1 to 999", "--rounds", "0");
    assertRejected(
        "--only: 'Etcd' is not one of Baton, etcd, ZooKeeper, Ratis alone", "--only", "Etcd");
    assertRejected("--home: there is no bin/baton in " + folder, "--home", "old=" + folder);
  }

  private static void assertRejected(String message, String... arguments) {
    assertThatThrownBy(() -> PeersOptions.parse(List.of(arguments), HERE))
        .isInstanceOfAny(IllegalArgumentException.class, ParameterException.class)
        .hasMessageContaining(message);
  }
}
