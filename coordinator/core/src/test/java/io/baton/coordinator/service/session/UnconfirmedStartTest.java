package io.baton.coordinator.service.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.Scenario;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.MemberReadiness;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the log learns whether a start is confirmed. Otherwise a planned move would be
 * complete although the successor's work may fail a moment later.
 */
final class UnconfirmedStartTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aStartIsUnconfirmedIfTheReportSaysSo(boolean unconfirmed) {
    Scenario scenario = new Scenario();
    scenario.continueWith("> create g set.GATHER=0\n> open A\n> join A g a READY\n");
    Lease lease = Objects.requireNonNull(scenario.state().requireGroup("g").lease(0));
    FromAgent.SlotEpoch started = new FromAgent.SlotEpoch(0, lease.epoch());
    FromAgent.Report report =
        new FromAgent.Report(
            "g",
            lease.joinRevision(),
            MemberReadiness.READY,
            "",
            List.of(started),
            List.of(),
            List.of(),
            0,
            0,
            false,
            FromAgent.Releases.NONE,
            null,
            null,
            unconfirmed ? Set.of(started) : Set.of(),
            null,
            0,
            null,
            null);

    assertThat(ReportedCommands.of(scenario.state(), lease.session(), report))
        .contains(new AgentCommand.Started(lease.session(), "g", 0, lease.epoch(), unconfirmed));
  }
}
