package io.baton.jepsen.coordinators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The status warns while a coordinator that is outgrowing its heap still has room. */
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@Timeout(600)
@WithTestbed
final class SmallHeapIT {
  private static final int BATCH = 1_000;

  @Test
  void theWarningComesBeforeTheHeapIsFull(Testbed testbed) throws Exception {
    LocalCluster cluster = testbed.startCluster(ClusterPlan.of(1).withJvmOptions("-Xmx96m"));
    int groups = 0;
    assertThat(check(testbed)).doesNotContain("BATON_HEAP");

    do {
      addGroups(testbed, groups);
      groups += BATCH;
    } while (!check(testbed).contains("double BATON_HEAP"));
    addGroups(testbed, groups);

    assertThat(check(testbed)).startsWith("WARNING").contains("groups: " + (groups + BATCH));
    assertThat(cluster.isRunning(0)).isTrue();
  }

  @Test
  void aFollowersHeapLimitsTheState(Testbed testbed) throws Exception {
    ClusterPlan plan = ClusterPlan.of(3).withJvmOptions();
    LocalCluster cluster = testbed.startCluster(plan);
    Path small = testbed.directory().resolve("small");
    Path launcher = Files.createDirectories(small.resolve("bin")).resolve("baton");
    Files.writeString(
        launcher, "#!/bin/sh\nBATON_HEAP=128m exec '%s/bin/baton' \"$@\"\n".formatted(plan.home()));
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
    Coordinators.makeLeader(testbed, "n1");
    cluster.kill9(2);
    cluster.install(2, small);
    cluster.start(2);
    await()
        .atMost(Coordinators.TIMEOUT)
        .until(() ->
            testbed.operator().status().getConditionsList().stream()
                .anyMatch(each -> each.getResources().getMaxStateBytes() == 24 << 20));

    assertThat(ClientLoad.createGroups(testbed, ClientLoad.largeSpec(), 20, 200))
        .hasValueSatisfying(refusal -> assertThat(refusal).contains("24 MB"));
    assertThat(testbed.shell().run("baton status --timeout 1m"))
        .contains("the heap of n3 allows 24 MB");
  }

  private static void addGroups(Testbed testbed, int from) {
    testbed
        .operator()
        .apply(
            IntStream.range(from, from + BATCH)
                .mapToObj(i -> "tenant-" + i)
                .collect(
                    Collectors.toMap(Function.identity(), name -> GroupSpec.getDefaultInstance())));
  }

  private static String check(Testbed testbed) throws InterruptedException {
    return testbed.shell().run("baton status --check --timeout 1m | grep -v ' note: '");
  }
}
