package io.baton.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.testing.Tier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests the restart of a member whose first incarnation is another process. */
@EnabledOnOs(OS.LINUX)
@ExtendWith(BatonExtension.class)
@Timeout(180)
@Tag(Tier.SLOW)
final class RestartEndToEndTest {
  private static final Duration TTL = Duration.ofSeconds(60);
  private static final String BACKED_UP = "backed up";

  /** Becomes active, reads all files of its state directory, and runs until its input ends. */
  static final class Application {
    private Application() {}

    public static void main(String[] args) throws Exception {
      Path state = Path.of(args[1]);
      try (Agent agent =
          Agent.builder()
              .endpoints(args[0])
              .stateDirectory(state)
              .crashWitness(false) // so that only the restart proves the crash
              .group("g")
              .member("a")
              .start()) {
        agent.group().ready();
        var _ = agent.group().awaitActive(TTL).orElseThrow();
        try (Stream<Path> files = Files.walk(state)) {
          for (Path file : files.filter(Files::isRegularFile).toList()) {
            Files.readAllBytes(file);
          }
        }
        System.out.println(BACKED_UP);
        System.in.readAllBytes();
      }
    }
  }

  @Test
  void aSecondProcessIsRefusedAfterABackupAndTakesOverAtOnceAfterACrash(
      TestCluster cluster, @TempDir Path state) throws Exception {
    cluster.createGroup("g", TestGroup.activePassive().ttl(TTL));
    AgentBuilder second = cluster.agent("g", "a").stateDirectory(state);
    Process first =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Application.class.getName(),
                cluster.endpoint(),
                state.toString())
            .redirectErrorStream(true)
            .start();
    try {
      assertThat(first.inputReader(StandardCharsets.UTF_8).lines().anyMatch(BACKED_UP::equals))
          .isTrue();

      assertThatThrownBy(second::start).hasMessageContaining("in use by another process");
    } finally {
      first.toHandle().destroyForcibly();
      first.waitFor();
    }

    assertThat(second.start().group().awaitActive(TTL.dividedBy(2))).isPresent();
  }
}
