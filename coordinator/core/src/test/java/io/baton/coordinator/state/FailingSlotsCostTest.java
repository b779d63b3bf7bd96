package io.baton.coordinator.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lease;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member can have 10,000 slots, so the failure of one must not scan the others. */
final class FailingSlotsCostTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theFailureOfAllSlotsTakesLinearTime(boolean started) throws Exception {
    assertThat(reads(400, started)).isLessThan(5 * reads(100, started));
  }

  private static long reads(int slots, boolean started) throws Exception {
    Scenario scenario = new Scenario();
    scenario.continueWith(
        "> create g mode=sharded slots=%d set.GATHER=0\n> open A\n> join A g a READY"
            .formatted(slots));
    StateFixture cluster = new StateFixture(scenario.state());
    if (started) {
      forEachLease(cluster, lease -> CommandRequest.of(StateFixture.started(lease)));
    }
    long reads =
        SlotReads.during(
            cluster.group("g"),
            () ->
                forEachLease(
                    cluster,
                    lease ->
                        CommandRequest.of(StateFixture.lapsed(lease, ChangeCause.SERVICE_FAILED))));
    assertThat(cluster.group("g").leases()).hasSize(slots).allMatch(Lease::isRevoked);
    return reads;
  }

  private static void forEachLease(StateFixture cluster, Function<Lease, CommandRequest> report) {
    cluster.round(
        List.of(), cluster.group("g").leases().map(report).toArray(CommandRequest[]::new));
  }
}
