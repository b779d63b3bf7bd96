package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.CommandResult;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The installation that {@code baton-copy} makes needs nothing from the image that it runs in. */
@Tag(Tier.SOAK)
@Requires(Need.PACKAGING)
class CopyIT extends ProgramTestBase {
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

  @Test
  void aCommandRunsWithItsOwnEnvironmentInAnImageWithoutLibcOrShell() throws Exception {
    String copy = file("copy").toString();
    host.write("root/app/libc.so.6", "an incompatible C library");
    host.write("root/group.yaml", "{group: jobs, ttl: 30s}");
    host.run("chmod 777 root");
    host.run(batonCopy(copy));
    // Kubernetes may repeat an init container.
    host.run(batonCopy(copy));
    List<String> image =
        concat(
            asUser(ordinary ? List.of("unshare", "--map-root-user") : List.of("unshare")),
            "--mount",
            "sh",
            "-ec",
            IN_EMPTY_IMAGE,
            "sh",
            file("root").toString(),
            copy);

    String output =
        host.run(
            concat(
                image,
                copy + "/bin/baton",
                "run",
                "jobs",
                "--member=m1",
                "--settle-time=0s",
                "--endpoints=" + testbed.cluster().apiAddress(0),
                "--create-group=/group.yaml",
                "--",
                copy + "/system/bin/env"));

    assertThat(output.lines()).contains("PATH=/app", "JAVA_HOME=/app", "LD_LIBRARY_PATH=/app");
    assertThat(output).contains("BATON_EPOCH=").doesNotContain("LOCPATH", "cannot start");
  }

  private List<String> batonCopy(String target) {
    return asUser(List.of(home + "/bin/baton-copy", target));
  }

  @Test
  void aDirectoryWithOtherFilesIsLeftAlone() throws Exception {
    Path file = host.write("lib", "data");

    CommandResult result = host.tryRun(batonCopy(host.directory().toString()));

    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.output()).contains("is not empty");
    assertThat(file).hasContent("data");
  }
}
