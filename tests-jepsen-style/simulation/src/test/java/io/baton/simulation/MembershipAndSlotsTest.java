package io.baton.simulation;

import io.baton.testing.Tier;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the faults that memberships, subscribers and the slots of a sharded group must outlast. */
@Tag(Tier.SLOW)
final class MembershipAndSlotsTest {
  @Test
  void badAndSlowSlotsLeaveTheOthersServedDuringDeployments() {
    Scripts.runUntil(
        Scenario.BAD_SLOTS,
        "40s deploy m1 for 2s; 120s deploy m1 for 9s",
        CoverageCase.BAD_SLOT_IN_BATCH,
        CoverageCase.BAD_SLOT_RETRIED);
  }

  @Test
  void aCoordinatorWithAStalledDiskKeepsNoViewCurrent() {
    String schedule =
        IntStream.range(0, 6)
            .mapToObj(i ->
                "%ds stall n%d for 35s; %ds close m1 for 20s; %3$ds close m2 for 20s"
                    .formatted(10 + 45 * i, 1 + i % 3, 13 + 45 * i))
            .collect(Collectors.joining(";"));

    Scripts.runUntil(
        Scenario.mixed(Set.of(Feature.GRAY_FAILURES)), schedule, CoverageCase.VIEW_FROM_LAGGARD);
  }

  @Test
  void theMembershipsOfOneAgentLapseAndLeaveSeparately() {
    String schedule =
        IntStream.range(0, 8)
            .mapToObj(i ->
                "%ds cut m%d-* for 6s; %ds leave m%2$d for 2s"
                    .formatted(10 + 15 * i, 1 + i % 4, 130 + 10 * i))
            .collect(Collectors.joining(";"));

    Scripts.runUntil(
        Scenario.mixed(Set.of(Feature.SEVERAL_GROUPS, Feature.GRAY_FAILURES)),
        schedule,
        CoverageCase.OUTLIVED_OTHER_GROUP,
        CoverageCase.LEFT_ONE_GROUP,
        CoverageCase.EXTENDED_SEVERAL_GROUPS);
  }
}
