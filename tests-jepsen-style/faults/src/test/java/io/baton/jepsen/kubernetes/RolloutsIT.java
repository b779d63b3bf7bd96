package io.baton.jepsen.kubernetes;

import io.baton.testing.Tier;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Gives the cold, warm and embedded examples a good release, and then two broken ones. */
@Tag(Tier.SOAK)
@Isolated
final class RolloutsIT extends ChartFixture {
  @BeforeAll
  static void installChart() throws IOException {
    install(
        4, NO_READINESS_DELAY, Stream.concat(examples(2).stream(), examples(5).stream()).toList());
  }

  @Test
  void twoReplicasKeepWorking() {
    inParallel(examples(2), RolloutsIT::rollOut);
  }

  @Test
  void fiveReplicasKeepWorking() {
    inParallel(examples(5), RolloutsIT::rollOut);
  }

  private static List<Application> examples(int replicas) {
    return Stream.of("cold", "warm", "embedded")
        .map(example -> new Application(example + replicas, example, replicas))
        .toList();
  }

  private static void rollOut(Application application) throws IOException, InterruptedException {
    try {
      application.deploy();
      Releases releases = new Releases(application);
      releases.assertCompletes("good");
      releases.assertStallsAndIsUndone("fails");
      releases.assertStallsAndIsUndone("crashes");
    } finally {
      application.delete();
    }
  }
}
