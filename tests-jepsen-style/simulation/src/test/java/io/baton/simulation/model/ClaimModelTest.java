package io.baton.simulation.model;

import static io.baton.simulation.model.ModelSources.CLAIMS;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the Spin model of claims: two members are never active, no epoch falls, and no synchronous
 * write is lost. That must hold in every configuration, and must fail if any one rule is omitted.
 */
final class ClaimModelTest {
  private static final int MAX_DEPTH = 1_000_000;

  @TempDir Path directory;

  /** A switch, the configuration in which it must fail, and the violation that it leads to. */
  record Omission(String name, String configuration, String violation) {}

  static List<Omission> omissions() {
    return List.of(
        new Omission("ClaimNeedsValidLease", "RESTORE", "EpochHasFallen"),
        new Omission("ClaimFreezesPeerLists", "RESTORE", "TwoMembersAreActive"),
        new Omission("StoppedClaimantStaysStopped", "PARTITIONS", "TwoMembersAreActive"),
        new Omission("AcceptanceKeepsAgreement", "PARTITIONS", "TwoMembersAreActive"),
        new Omission("LaterGrantRefusesClaim", "PARTITIONS", "TwoMembersAreActive"),
        new Omission("ClaimIsMadeAfterWait", "RESTORE", "EpochHasFallen"),
        new Omission("WaitIsOfThisRestore", "SECOND_RESTORE", "EpochHasFallen"),
        new Omission("ClaimNeedsRestorePause", "RESTORE", "EpochHasFallen"),
        new Omission("PromisesPauseTheGroup", "OLD_BACKUP", "TwoMembersAreActive"),
        new Omission("OnlyClaimantIsInSync", "REPLICATED", "WriteIsLost"),
        new Omission("OperatorWaitsOutGap", "GAPS", "TwoMembersAreActive"),
        new Omission("PeersObeyFloor", "GIVEN_UP", "TwoMembersAreActive"),
        new Omission("GrantAwaitsPeers", "GIVEN_UP", "TwoMembersAreActive"),
        new Omission("ConfirmationNamesFloor", "GIVEN_UP", "TwoMembersAreActive"),
        new Omission("ConfirmationFollowsWait", "GIVEN_UP_OLD_PEERS", "TwoMembersAreActive"),
        new Omission("GrantAwaitsLastPromise", "GIVEN_UP_OLD_PEERS", "TwoMembersAreActive"));
  }

  static List<String> configurations() throws IOException {
    return CLAIMS.configurations();
  }

  @ParameterizedTest
  @MethodSource("configurations")
  @Tag(Tier.SOAK)
  @Tag(Area.SIMULATION)
  @Requires(Need.SPIN)
  void theGuaranteesHold(String configuration) throws IOException {
    Spin.Search search = new Spin(CLAIMS, directory, List.of(configuration)).searchAll(MAX_DEPTH);

    System.out.printf("%s: no violation in %,d states%n", configuration, search.states());
  }

  @ParameterizedTest
  @MethodSource("omissions")
  @Tag(Tier.SOAK)
  @Tag(Area.SIMULATION)
  @Requires(Need.SPIN)
  void omittingARuleBreaksAGuarantee(Omission omission) throws IOException {
    assertThat(
            findPath(
                omission.configuration(),
                "OMIT=" + omission.name(),
                "FIND=" + omission.violation()))
        .isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "PARTITIONS, ResumesAfterExpiry",
    "RESTORE, ResumesAfterLastRestore",
    "SECOND_RESTORE, ResumesAfterLastRestore",
    "REPLICATED, ResumesAfterLastRestore"
  })
  @Tag(Tier.SOAK)
  @Tag(Area.SIMULATION)
  @Requires(Need.SPIN)
  void theRulesStillLetAHolderResume(String configuration, String state) throws IOException {
    assertThat(findPath(configuration, "FIND=" + state))
        .contains("The cluster accepts A's claim of epoch 1");
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.SIMULATION)
  @Requires(Need.SPIN)
  void theRulesStillLetAnOperatorReplaceALiveHolder() throws IOException {
    assertThat(findPath("GIVEN_UP", "FIND=SucceedsLiveHolder"))
        .contains("B confirms that it has no valid promise");
  }

  @Test
  void everySwitchIsStatedCheckedAndExplained() throws IOException {
    List<String> declared = CLAIMS.declaredSwitches();

    assertThat(CLAIMS.rulesBySwitch())
        .containsOnlyKeys(declared)
        .allSatisfy((name, rule) -> assertThat(rule).as("the comment on " + name).isNotEmpty());
    assertThat(omissions()).map(Omission::name).containsExactlyInAnyOrderElementsOf(declared);
    assertThat(omissions()).map(Omission::configuration).isSubsetOf(configurations());
    assertThat(ModelSources.matches("(?m)^\\| `([A-Z][a-z]\\w+)`", CLAIMS.read("README.md")))
        .containsExactlyInAnyOrderElementsOf(declared);
  }

  private List<String> findPath(String... macros) throws IOException {
    List<String> steps = new Spin(CLAIMS, directory, List.of(macros)).findShortestPath();
    Spin.print(String.join(" ", macros), steps);
    return steps;
  }
}
