package io.baton.jepsen.supervised;

import static io.baton.jepsen.supervised.SupervisedGroup.SLOW_STOP;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.StopKind;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A switchover from a holder that needs many TTLs to stop, with an embedded agent and with {@code
 * baton run}. The successor waits for the whole stop, unless the holder fails meanwhile.
 */
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
@Requires(Need.NAMESPACES)
@WithTestbed
final class LongStopIT {
  static final Duration TTL = Duration.ofSeconds(5);

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theSuccessorWaitsForTheWholeStop(boolean embedded, Testbed testbed) throws Exception {
    MemberPair pair = startPair(testbed, embedded);
    String holder = pair.awaitActiveAndStandby();
    Instant requested = Instant.now();

    pair.group().switchoverTo(MemberPair.other(holder));

    pair.awaitStart(MemberPair.other(holder), requested);
    assertThat(pair.stopOf(holder).orElseThrow()).isAfterOrEqualTo(requested.plus(SLOW_STOP));
    assertThat(pair.group().awaitHandover().getStop()).isEqualTo(StopKind.STOP_KIND_CLEAN);
    assertThat(pair.overlaps()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void theSuccessorDoesNotWaitForAHolderThatFails(boolean embedded, boolean killed, Testbed testbed)
      throws Exception {
    assertThat(failDuringStop(testbed, embedded, killed))
        .isPositive()
        .isLessThan(SLOW_STOP.dividedBy(2));
  }

  /** Kills or cuts off the holder in the middle of its stop, and returns the failover time. */
  static Duration failDuringStop(Testbed testbed, boolean embedded, boolean killed)
      throws Exception {
    MemberPair pair = startPair(testbed, embedded);
    String holder = pair.awaitActiveAndStandby();
    Instant requested = Instant.now();
    pair.group().switchoverTo(MemberPair.other(holder));
    TimeUnit.MILLISECONDS.sleep(SLOW_STOP.toMillis() / 2);
    Instant failed = Instant.now();
    if (killed) {
      pair.kill(holder);
    } else {
      testbed.machine(pair.group().name() + "-" + holder).isolate();
    }
    Instant started = pair.awaitStart(MemberPair.other(holder), requested);
    assertThat(pair.overlaps()).isEmpty();
    return Duration.between(failed, started);
  }

  private static MemberPair startPair(Testbed testbed, boolean embedded) throws Exception {
    testbed.startCluster(3);
    GroupSpec spec =
        GroupSpec.newBuilder().setTtlMillis(TTL.toMillis()).setDemoteMillis(300_000).build();
    TestGroup group = testbed.createGroup("slow", spec);
    Path home = ClusterPlan.of(1).home();
    return embedded
        ? new EmbeddedGroup(testbed, home, group, SLOW_STOP)
        : new SupervisedGroup(testbed, home, group, CommandShape.STOPS_SLOWLY);
  }
}
