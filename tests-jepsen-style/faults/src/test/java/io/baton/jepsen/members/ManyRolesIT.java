package io.baton.jepsen.members;

import static io.baton.proto.v1.Cause.CAUSE_LEFT;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Cause;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Event;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Closes an agent with so many roles that the leader needs about a TTL for its reports. */
@Tag(Tier.SOAK)
@Tag(Area.MEMBERS)
@Isolated
@Timeout(900)
@WithTestbed
final class ManyRolesIT {
  @Test
  void closingAnAgentMovesAllOfItsRolesAsPlannedHandovers(Testbed testbed) throws Exception {
    ManyRoles roles = new ManyRoles(testbed);

    long start = System.nanoTime();
    roles.first.close();
    Duration closing = Duration.ofNanos(System.nanoTime() - start);
    roles.awaitAllWorkAt("second");

    System.out.printf(
        "close() took %s, and all roles had moved after %s%n",
        closing, Duration.ofNanos(System.nanoTime() - start));
    assertThat(roles.overlaps).isEmpty();
    assertThat(roles.stopCauses).containsExactly(Cause.CLOSING);
    assertThat(
            testbed.admin().events(0).stream()
                .filter(event -> event.getType().equals("LEASE_GRANTED"))
                .filter(event -> event.getMember().equals("second"))
                .collect(Collectors.groupingBy(Event::getCause, Collectors.counting())))
        .as("the causes of the moves in the history")
        .isEqualTo(Map.of(CAUSE_LEFT, (long) ManyRoles.ROLES));
  }
}
