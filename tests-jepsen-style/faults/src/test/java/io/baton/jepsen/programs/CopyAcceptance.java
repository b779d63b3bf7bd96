package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The installation that {@code baton-copy} makes needs nothing from the image that it runs in. */
final class CopyAcceptance {
  private static final String BATON_COPY = Scenario.DISTRIBUTION.home() + "/bin/baton-copy";

  /** Runs a command in the root $1, which has only the copy $2 and what every container has. */
  private static final String IN_EMPTY_IMAGE =
      """
      root=$1 copy=$2
      shift 2
      mkdir -p "$root$copy" "$root/dev" "$root/proc" "$root/tmp"
      mount --bind "$copy" "$root$copy"
      for device in null random urandom; do
        touch "$root/dev/$device"
        mount --bind "/dev/$device" "$root/dev/$device"
      done
      exec env -i PATH=/app JAVA_HOME=/app LD_LIBRARY_PATH=/app \\
        "$(command -v unshare)" --pid --kill-child --mount-proc --root "$root" "$@"
      """;

  @TempDir Path directory;

  @Test
  void aCommandRunsWithItsOwnEnvironmentInAnImageWithoutLibcOrShell() throws Exception {
    String copy = directory.resolve("copy").toString();
    Path root = directory.resolve("root");
    Files.createDirectories(root.resolve("app"));
    Files.writeString(root.resolve("app/libc.so.6"), "an incompatible C library");
    Files.writeString(root.resolve("group.yaml"), "{group: jobs, ttl: 30s}");
    Tools.output(BATON_COPY, copy);
    // Kubernetes may repeat an init container.
    Tools.output(BATON_COPY, copy);

    try (Coordinator coordinator = new Coordinator(Map.of())) {
      List<String> image =
          Tools.unshare("--mount", "sh", "-ec", IN_EMPTY_IMAGE, "sh", root.toString(), copy);
      String output =
          Tools.output(
              Tools.concat(
                  image,
                  copy + "/bin/baton",
                  "run",
                  "jobs",
                  "--member=m1",
                  "--endpoints=" + coordinator.endpoint(),
                  "--create-group=/group.yaml",
                  "--",
                  copy + "/system/bin/env"));

      assertThat(output.lines()).contains("PATH=/app", "JAVA_HOME=/app", "LD_LIBRARY_PATH=/app");
      assertThat(output).contains("BATON_EPOCH=").doesNotContain("LOCPATH", "cannot start");
    }
  }

  @Test
  void aDirectoryWithOtherFilesIsLeftAlone() throws Exception {
    Path file = Files.writeString(directory.resolve("lib"), "data");

    Tools.Result result = Tools.run(new ProcessBuilder(BATON_COPY, directory.toString()));

    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.output()).contains("is not empty");
    assertThat(file).hasContent("data");
  }
}
