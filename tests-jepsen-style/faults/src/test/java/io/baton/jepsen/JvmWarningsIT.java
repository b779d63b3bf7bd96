package io.baton.jepsen;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a warning of the JVM stays out of the output that programs read. Real JVMs warn about
 * cgroups, or about a locked file in {@code /tmp}. This one always warns about its heap sizes.
 */
@Tag(Tier.SLOW)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class JvmWarningsIT {
  private static final Path HOME = Path.of(System.getProperty("baton.home"));
  private static final String WARNING = "[warning][gc";

  @TempDir Path directory;

  private record Output(String standard, String errors) {}

  @BeforeEach
  void installAJvmThatWarns() throws IOException {
    Path real = Path.of(System.getProperty("java.home"));
    Path java = Files.createDirectories(directory.resolve("jdk/bin")).resolve("java");
    Files.writeString(
        java, "#!/bin/sh\nexec '%s/bin/java' -Xmx64m -Xmn128m \"$@\"\n".formatted(real));
    assertThat(java.toFile().setExecutable(true)).isTrue();
    Files.copy(real.resolve("release"), directory.resolve("jdk/release"));
  }

  @Test
  void theCliPrintsOnlyItsResult() throws Exception {
    Output output = run(Map.of(), "bin/baton", "status", "--help");

    assertThat(output.standard()).contains("baton status").doesNotContain(WARNING);
    assertThat(output.errors()).contains(WARNING);
  }

  @Test
  void theCliKeepsTheJvmLogThatTheUserHasConfigured() throws Exception {
    Output output = run(Map.of("JAVA_TOOL_OPTIONS", "-Xlog:gc"), "bin/baton", "status", "--help");

    assertThat(output.standard()).containsPattern("\\[info *]\\[gc *] Using ");
  }

  @Test
  void thePostgresRecipePrintsOnlyItsResult() throws Exception {
    Output output =
        run(Map.of(), "recipes/postgres", "probe", "postgres", "-D", directory + "/absent");

    assertThat(output.standard()).doesNotContain(WARNING);
    assertThat(output.errors()).contains(WARNING);
  }

  private Output run(Map<String, String> variables, String program, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(HOME.resolve(program).toString()));
    command.addAll(List.of(arguments));
    Path errors = directory.resolve("errors");
    ProcessBuilder builder = new ProcessBuilder(command).redirectError(errors.toFile());
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().put("BATON_JAVA_HOME", directory.resolve("jdk").toString());
    builder.environment().putAll(variables);
    Process process = builder.start();
    String standard = new String(process.getInputStream().readAllBytes(), UTF_8);
    process.waitFor();
    return new Output(standard, Files.readString(errors));
  }
}
