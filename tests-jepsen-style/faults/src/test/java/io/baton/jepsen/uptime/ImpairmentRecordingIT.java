package io.baton.jepsen.uptime;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.checker.ActiveIntervals;
import io.baton.jepsen.environment.GroupPlans;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.environment.Topology;
import io.baton.jepsen.environment.Versions;
import io.baton.jepsen.history.HistoryFile;
import io.baton.jepsen.net.ProxyNetwork;
import io.baton.jepsen.testbed.Testbed;
import io.baton.proto.v1.Mode;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.SOAK)
@Tag(Area.TORTURE)
final class ImpairmentRecordingIT {
  @TempDir Path directory;

  /**
   * Regression test for torture seed 1798907671, in which a member lost its role while the others
   * were starting, and the checker had no record of that time.
   */
  @Test
  void recordsFromBeforeTheFirstEventOfAMember() throws Exception {
    Topology topology =
        new Topology(
            3,
            GroupPlans.generate(List.of(Mode.MODE_ACTIVE_PASSIVE), 2, new SplittableRandom(1)),
            false,
            Versions.CURRENT,
            Duration.ofMinutes(1));
    try (HistoryFile history = new HistoryFile(directory.resolve("history.jsonl"));
        Testbed testbed = new Testbed(ProxyNetwork::new);
        TestEnvironment env =
            TestEnvironment.open(topology, testbed, history, new ActiveIntervals(0))) {
      long first =
          env.members().stream()
              .flatMap(member -> member.lifetimes().stream())
              .flatMap(lifetime -> lifetime.events().stream())
              .mapToLong(event -> event.nanos())
              .min()
              .orElseThrow();

      assertThat(env.impairments().between(first, first).voters())
          .containsExactly("n1", "n2", "n3");
    }
  }
}
