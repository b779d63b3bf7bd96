package io.baton.jepsen.members;

import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks the outcome of each {@link Scenario} with three coordinators. {@link FailoverBenchmark}
 * checks the times.
 */
@Tag(Area.MEMBERS)
@WithTestbed
final class FailoverIT {
  /** Far above the safe TTL, so that a slow machine ends no lease. */
  private static final Duration TTL = Duration.ofSeconds(8);

  /** Consecutive scenarios with the same layout share their members. */
  private static @Nullable MemberGroup current;

  @BeforeAll
  static void startCluster(Testbed testbed) throws Exception {
    testbed.startCluster(3);
  }

  /** Leaves out the largest group, and the variants that differ only in what they time. */
  @Tag(Tier.SOAK)
  @ParameterizedTest(name = "{0}")
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"SHARDS_CRASH", "CRASH_BEFORE_LEADER", "ALL_ACTIVE_UNDRAIN"})
  void theRightMemberTakesOverAndNoSlotHasTwoHolders(Scenario scenario, Testbed testbed)
      throws Exception {
    if (current == null || current.layout != scenario.layout) {
      Optional.ofNullable(current).ifPresent(MemberGroup::close);
      current =
          new MemberGroup(
              testbed,
              "service-" + testbed.operator().status().getRevision(),
              scenario.layout,
              TTL);
    }
    try {
      current.recover();
      scenario.run(current);
    } catch (Exception | AssertionError failure) {
      testbed.machines().heal();
      current.close();
      current = null;
      throw failure;
    }
  }
}
