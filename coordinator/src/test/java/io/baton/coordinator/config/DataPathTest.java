package io.baton.coordinator.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.disk.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataPathTest {
  private static DataPath.Places with(String... directories) {
    Set<Path> there = Set.of(directories).stream().map(Path::of).collect(Collectors.toSet());
    return new DataPath.Places(
        Path.of("/home/baton"), Path.of("/etc/baton"), Path.of("/run"), there::contains);
  }

  @ParameterizedTest
  @CsvSource({
    "/var/lib/baton, /var/lib/baton, /var/lib/baton",
    "~/data, /home/baton/data, /home/baton/data",
    "~, /home/baton, /home/baton",
    "data, /etc/baton/data, /run/data",
    "./data/../x, /etc/baton/x, /run/x",
    "~other/x, /etc/baton/~other/x, /run/~other/x"
  })
  void aPathIsWhatItsWriterMeant(String text, String ofFile, String ofFlag) {
    assertThat(DataPath.of(text, true, with())).isEqualTo(new DataPath(Path.of(ofFile), ""));
    assertThat(DataPath.of(text, false, with())).isEqualTo(new DataPath(Path.of(ofFlag), ""));
  }

  @Test
  void dataStaysWhereAnEarlierVersionHasPutIt() {
    DataPath relative = DataPath.of("data", true, with("/run/data"));
    DataPath home = DataPath.of("~/data", true, with("/run/~/data"));

    assertThat(relative.path()).hasToString("/run/data");
    assertThat(home.path()).hasToString("/run/~/data");
    assertThat(home.warning())
        .isEqualTo(
            "node.data-dir: '~/data' resolves to /home/baton/data, but the existing data is in"
                + " /run/~/data, which is used instead: configure that absolute path");
    assertThat(DataPath.of("data", true, with("/run/data", "/etc/baton/data")).path())
        .hasToString("/etc/baton/data");
  }

  @Test
  void aCoordinatorsDataAreRecognised(@TempDir Path home) throws IOException {
    DataPath.Places places = DataPath.Places.ofThisProcess(home.resolve("baton.yaml"));
    Path data = home.resolve("data");
    Files.createDirectories(data);
    assertThat(places.hasData().test(data)).isFalse();

    DataDirectory.open(data, "prod", "n1").close();

    assertThat(places.hasData().test(data)).isTrue();
  }
}
