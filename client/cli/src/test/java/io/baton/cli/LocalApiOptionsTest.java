package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the combinations that {@code baton run --api} refuses. */
@Timeout(120)
final class LocalApiOptionsTest {
  @Test
  void optionsThatConflictWithTheApiFailBeforeAnythingStarts() throws IOException {
    try (LiveCluster cluster = new LiveCluster()) {
      assertRefused(cluster, "--api --warm --on-active=true --on-passive=true", "with --warm");
      assertRefused(cluster, "--api --epoch-file=epoch", "with --epoch-file");
      assertRefused(cluster, "--api-socket=api.sock", "need --api");
      assertRefused(cluster, "--role-optional", "need --api");
      assertRefused(cluster, "--api --rollout-trial=5s", "needs --rollout");
      assertRefused(cluster, "--api --standby-check-timeout=5s", "needs --standby-check");
    }
  }

  private static void assertRefused(LiveCluster cluster, String options, String message) {
    CommandRun run = cluster.baton("run web " + options + " true");

    assertThat(run.err()).contains(message).hasLineCount(1);
    assertThat(run.code()).isEqualTo(2);
  }
}
