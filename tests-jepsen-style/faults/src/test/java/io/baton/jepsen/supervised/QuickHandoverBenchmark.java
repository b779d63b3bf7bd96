package io.baton.jepsen.supervised;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Release;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the switchover of a holder that stops at once with the same in the last release, or in
 * the distribution that the system property {@code baseline} names. Both clusters run throughout
 * and take turns, so that the machine's load affects both alike. The time is from the request until
 * the successor starts. The system property {@code trials} sets the repetitions.
 */
@Tag(Tier.BENCHMARK)
@Tag(Area.PROGRAMS)
@Requires(Need.RELEASES)
@WithTestbed
final class QuickHandoverBenchmark {
  private static final int WARM_UPS = 20;

  /** Two clusters of the same version differ, too, for example in what their JVMs have compiled. */
  private static final double TOLERATED_RATIO = 1.05;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSwitchoverIsNoSlowerThanInTheBaseline(boolean embedded, Testbed testbed) throws Exception {
    Path baselineHome = Path.of(System.getProperty("baseline", Release.V0_6_0.home().toString()));
    MemberPair current = startPair(testbed, ClusterPlan.of(3).home(), embedded);
    Testbed baselineBed = testbed.closeAfterwards(new Testbed());
    MemberPair baseline = startPair(baselineBed, baselineHome, embedded);
    List<Double> currentMillis = new ArrayList<>();
    List<Double> baselineMillis = new ArrayList<>();
    for (int i = -WARM_UPS; i < Integer.getInteger("trials", 100); i++) {
      if (i == 0) {
        currentMillis.clear();
        baselineMillis.clear();
      }
      currentMillis.add(switchoverMillis(testbed, current));
      baselineMillis.add(switchoverMillis(baselineBed, baseline));
    }

    MedianRatio ratio = MedianRatio.of(currentMillis, baselineMillis);
    System.out.printf(
        Locale.ROOT,
        "median %.1f ms, baseline %.1f ms, ratio %.2f (95 %% interval %.2f to %.2f)%n",
        ratio.median(),
        ratio.baselineMedian(),
        ratio.ratio(),
        ratio.low(),
        ratio.high());
    assertThat(current.overlaps()).isEmpty();
    assertThat(ratio.low()).isLessThanOrEqualTo(TOLERATED_RATIO);
  }

  private static MemberPair startPair(Testbed testbed, Path home, boolean embedded)
      throws Exception {
    testbed.startCluster(ClusterPlan.of(3).withHome(home));
    TestGroup group =
        testbed.createGroup("quick", GroupSpec.newBuilder().setTtlMillis(5_000).build());
    return embedded
        ? new EmbeddedGroup(testbed, home, group, Duration.ZERO)
        : new SupervisedGroup(testbed, home, group, CommandShape.PLAIN, "--linger=1ms");
  }

  private static double switchoverMillis(Testbed testbed, MemberPair pair)
      throws InterruptedException {
    String successor = MemberPair.other(pair.awaitActiveAndStandby());
    // Lets the previous handover's follow-up work finish before the next one is timed.
    TimeUnit.MILLISECONDS.sleep(100);
    Instant requested = Instant.now();
    // The admin client would refuse a leader of 0.6.0.
    SwitchoverRequest.Builder request =
        SwitchoverRequest.newBuilder()
            .setGroup("quick")
            .setTo(successor)
            .setWaitMillis(MemberPair.TIMEOUT.toMillis());
    var _ =
        testbed.admin().client().command((stub, id) -> stub.switchover(request.setId(id).build()));
    Instant started = pair.awaitStart(successor, requested);
    pair.awaitActiveAndStandby();
    return Duration.between(requested, started).toNanos() / 1e6;
  }
}
