package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.single.SingleFaults;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Verifies that every coverage case, failover rule and type of event occurs, because an invariant
 * that is never exercised proves nothing.
 */
@Tag(Tier.SOAK)
@Tag(Area.SIMULATION)
final class CoverageTest {
  private static final Coverage COVERAGE = new Coverage();

  /** How often the scenarios may take their turns with new seeds. */
  private static final int MAX_PASSES = 10;

  /** The scenarios, each with its number of seeds in one pass. */
  private static final List<Seeds> SEEDS =
      List.of(
          new Seeds(Scenario.STORMY, 30),
          new Seeds(Scenario.AGENTS_WELL, 5),
          new Seeds(Scenario.AGENTS_UNHEARD, 5),
          new Seeds(Scenario.SITE_LOSS, 2),
          new Seeds(Scenario.BEYOND_DRIFT, 5),
          new Seeds(Scenario.of(SingleFaults.ALL.get(0)), 1),
          new Seeds(Scenario.REJOIN, 3),
          new Seeds(Scenario.LONE, 2),
          new Seeds(Scenario.BAD_SLOTS, 1),
          new Seeds(Scenario.EXTENSIONS, 10),
          new Seeds(Scenario.SHORT_TTL, 2),
          new Seeds(Scenario.JOBS, 3),
          new Seeds(Scenario.LOCKS, 3),
          new Seeds(Scenario.HANDOVERS, 20),
          new Seeds(Scenario.EVERY_MODE.withWitnesses(), 8),
          new Seeds(Scenario.EVERY_MODE, 16),
          new Seeds(Scenario.REPLICATION, 20),
          new Seeds(Scenario.ZONES, 4),
          new Seeds(Scenario.REPLICATED_ZONES, 4),
          new Seeds(Scenario.mixed(Set.of(Feature.BROKEN_MEMBERS)), 8),
          new Seeds(Scenario.mixed(Set.of(Feature.FAILING_WORK, Feature.BAD_SLOTS)), 4),
          new Seeds(Scenario.mixed(Set.of(Feature.SEVERAL_GROUPS)), 4),
          new Seeds(Scenario.mixed(Set.of(Feature.SUPERVISED)), 4),
          new Seeds(Scenario.mixed(Set.of(Feature.REPLICATION, Feature.RESTORES)), 2),
          new Seeds(Scenario.mixed(Set.of(Feature.RESTORES, Feature.MINIMAL_AGENTS)), 2),
          new Seeds(Scenario.mixed(Set.of(Feature.FAILING_WORK)), 30),
          new Seeds(
              Scenario.mixed(Set.of(Feature.OUTAGES, Feature.REPLICATION, Feature.RESTORES)), 2));

  /**
   * The exemption for unseen writes applies to one promotion in thousands. Few automatic moves meet
   * work that outlasts two deadlines; the scenario {@code release-deadline-automatic} covers that.
   */
  private static final Set<CoverageCase> RARE_CASES =
      Set.of(CoverageCase.UNSEEN_WRITES_LOST, CoverageCase.GIVEN_UP);

  /**
   * No data directory is rolled back. A stopped replay only excludes a member while the slot is
   * held, so no grant lists it. {@code MAY_BE_BEHIND} keeps the slot free, and is too rare for
   * these seeds; the {@code data-first-undecidable-*} scenarios cover it. No grant lists {@code
   * AWAITING_CLAIM} either, but its waits occur as {@code CLAIM_AWAITED} events.
   */
  private static final Set<FailoverRule> ABSENT_RULES =
      Set.of(
          FailoverRule.OLD_COPY,
          FailoverRule.REPLAY_STOPPED,
          FailoverRule.MAY_BE_BEHIND,
          FailoverRule.AWAITING_CLAIM);

  /**
   * The simulation neither removes coordinators, fills a group's history, nor controls access. Its
   * operator neither runs nor suspends jobs, whose schedules never change, and some problems of
   * jobs need rare seeds. Every agent declares at its join whether it handles release requests. No
   * run lasts the hour until a sweep.
   */
  private static final Set<HistoryEvent.Type> ABSENT_EVENTS =
      Set.of(
          HistoryEvent.Type.COORDINATOR_RETIRED,
          HistoryEvent.Type.HISTORY_FORGOTTEN,
          HistoryEvent.Type.RELEASE_REQUESTS_ENABLED,
          HistoryEvent.Type.OLD_COPY_NOTICED,
          HistoryEvent.Type.REVISION_SKIPPED,
          HistoryEvent.Type.ACCESS_GRANTED,
          HistoryEvent.Type.ACCESS_REVOKED,
          HistoryEvent.Type.ACCESS_SWITCHED,
          HistoryEvent.Type.TOKEN_ISSUED,
          HistoryEvent.Type.OLD_TOKENS_CHANGED,
          HistoryEvent.Type.JOB_RUN_REQUESTED,
          HistoryEvent.Type.JOB_REQUEST_EXPIRED,
          HistoryEvent.Type.JOB_SUSPENDED,
          HistoryEvent.Type.JOB_RESUMED,
          HistoryEvent.Type.JOB_OVERRUN,
          HistoryEvent.Type.JOB_FUTURE_RECORD,
          HistoryEvent.Type.JOB_RESCHEDULED,
          HistoryEvent.Type.JOB_RETIRED,
          HistoryEvent.Type.JOB_SCHEDULE_CONFLICT);

  private record Seeds(Scenario scenario, int count) {}

  @BeforeAll
  static void runSeedsUntilEverythingHasOccurred() {
    long seed = 0;
    for (int pass = 0; pass < MAX_PASSES; pass++) {
      for (Seeds each : SEEDS) {
        for (int i = 0; i < each.count() && !isComplete(); i++) {
          COVERAGE.add(Simulation.run(each.scenario(), ++seed, SimulationTrace.OFF).coverage());
        }
      }
    }
  }

  private static boolean isComplete() {
    return RARE_CASES.containsAll(COVERAGE.missing(List.of(CoverageCase.values())))
        && ABSENT_RULES.containsAll(COVERAGE.missingRules())
        && ABSENT_EVENTS.containsAll(COVERAGE.missingEvents());
  }

  @Test
  void everyCoverageCaseOccurs() {
    assertThat(COVERAGE.missing(List.of(CoverageCase.values()))).isSubsetOf(RARE_CASES);
  }

  @Test
  void everyFailoverRuleDecidesAnOutcome() {
    assertThat(COVERAGE.missingRules()).isSubsetOf(ABSENT_RULES);
  }

  @Test
  void everyTypeOfEventOccurs() {
    assertThat(COVERAGE.missingEvents()).isSubsetOf(ABSENT_EVENTS);
  }
}
