package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.Mode;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which names a real coordinator knows, and what the CLI advises for the others. */
@Timeout(120)
final class UnknownNamesTest {
  private static LiveCluster cluster;

  @BeforeAll
  static void start() throws IOException {
    cluster = new LiveCluster();
    cluster.createGroup("billing", Mode.MODE_ACTIVE_PASSIVE);
    cluster.join("billing", "a", member -> member.host("vm1.example"));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void anIdleHostThatTheClusterHasSeenIsDrained() {
    cluster.join("billing", "b", member -> member.host("vm2.example")).close();

    CommandRun run = cluster.baton("drain --host vm2");

    assertThat(run.code()).as(run.err()).isZero();
    assertThat(run.err()).contains("no member is running on host vm2.example");
    assertThat(cluster.baton("status").out()).containsPattern("1 note:\\n.*vm2\\.example");
  }

  @Test
  void theNameOfAFormerMemberDoesNotHideAPresentOne() {
    cluster.join("billing", "old", member -> member.host("vm3")).close();
    cluster.join("billing", "new", member -> member.host("vm3.example"));

    assertThat(cluster.baton("drain --host vm3").out()).contains("vm3.example is drained");
  }

  @ParameterizedTest
  @CsvSource({
    "drain --host vm9, 5, add --skip-host-check",
    "status biling, 6, did you mean billing?",
    "pause biling, 6, did you mean billing?",
    "group describe biling, 6, did you mean billing?",
    "rebalance billing biling, 6, did you mean billing?",
    "jobs delete biling x, 6, did you mean billing?",
    "jobs delete billing x, 6, run: baton jobs",
    "locks release billing x, 6, run: baton locks",
    "drain billing biling, 6, or baton members"
  })
  void anUnknownNameFailsWithAdvice(String line, int code, String advice) {
    CommandRun run = cluster.baton(line);

    assertThat(run.err()).endsWith(advice + "\n");
    assertThat(run.code()).isEqualTo(code);
  }
}
