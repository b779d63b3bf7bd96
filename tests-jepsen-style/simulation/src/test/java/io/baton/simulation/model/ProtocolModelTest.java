package io.baton.simulation.model;

import static io.baton.simulation.model.ModelSources.LEASES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the Spin model in {@code tests-jepsen-style/model} against guarantee 1: at most one member
 * considers itself active. The guarantee must hold in every configuration, and must fail if any one
 * safety rule is omitted. The same searches check that a failed holder cannot delay its barrier
 * (guarantee 9).
 */
final class ProtocolModelTest {
  private static final int MAX_DEPTH = 1_000_000;
  private static final String SOAK_PREFIX = "LARGE_";
  private static final List<String> NARROWEST = List.of("STARTS_AT_ONCE", "NO_RENEWALS");
  private static final String FAILOVER_SWITCH = "BarrierStopsFailedHolder";

  @TempDir Path directory;

  /**
   * A switch, and the configuration in which it must lead to two active members.
   *
   * @param narrowing the macros that exclude behavior which the counterexample does not need
   */
  record Omission(String name, String configuration, List<String> narrowing) {}

  static List<Omission> omissions() {
    return Stream.of(
            withRenewals(
                "RENEWALS",
                "AcknowledgeAfterCommit",
                "RenewalFromSendTime",
                "AssignmentBeforeAck",
                "FreezeDeadline"),
            List.of(new Omission("RenewalVoidsExpiry", "RENEWALS", List.of())),
            in(
                "RENEWALS",
                "StopAtDeadline",
                "ExpireAfterTtl",
                "NewLeaderWaits",
                "OldTtlPassesFirst",
                "EpochStartsOnce",
                "ReportAfterStop",
                "FreeAfterTtl"),
            in(
                "BARRIER",
                "ExtensionByMajority",
                "BarrierBeforeExpiry",
                "BarrierBeforeFreeing",
                "BarrierByMajority",
                "ConsentAfterTtl",
                "ConsentRaisesFloor"),
            List.of(new Omission("ExtensionFromSendTime", "BARRIER", List.of("NO_RENEWALS"))),
            in("LIMITED_EXTENSIONS", "ExtensionLimit"),
            in("RESTARTS", "RestartRestoresFloor", "RestartAssumesExtension", "ConsentNeedsDisk"),
            in("REPLACED_VOTER", "VoterChangeEndsTickets", "VoterChangeDelaysBarrier"),
            in("LOWERED_TTL", "BarrierBeforeSettling", "BarrierUsesOldTtl"),
            in(
                "PEER_LISTS",
                "GrantOnlyToListedPeers",
                "RelyOnAcknowledgedList",
                "EmptyListEndsReliance",
                "AskAcknowledgedList",
                "AskLaterLists",
                "NewPeersPromiseFirst",
                "StoppingHolderStillRelies",
                "PromiseFromSendTime",
                "KeepPromise"),
            in("RESTARTED_PEER", "KeepPredecessorsPromise"),
            in("GAPS", "ReportedStopIsFinal", "PeerRemembersEpochs"))
        .flatMap(List::stream)
        .toList();
  }

  private static List<Omission> in(String configuration, String... switches) {
    return Stream.of(switches).map(name -> new Omission(name, configuration, NARROWEST)).toList();
  }

  private static List<Omission> withRenewals(String configuration, String... switches) {
    return Stream.of(switches)
        .map(name -> new Omission(name, configuration, List.of("STARTS_AT_ONCE")))
        .toList();
  }

  static Stream<String> configurations() throws IOException {
    return LEASES.configurations().stream().filter(name -> !name.startsWith(SOAK_PREFIX));
  }

  static Stream<String> largeConfigurations() throws IOException {
    return LEASES.configurations().stream().filter(name -> name.startsWith(SOAK_PREFIX));
  }

  @ParameterizedTest
  @MethodSource("configurations")
  @Tag(Tier.SOAK)
  @Tag(Area.SIMULATION)
  @Requires(Need.SPIN)
  void twoMembersAreNeverActive(String configuration) throws IOException {
    assertHoldsIn(configuration);
  }

  @ParameterizedTest
  @MethodSource("largeConfigurations")
  @Tag(Tier.SOAK)
  @Tag(Area.SIMULATION)
  @Requires(Need.SPIN)
  void largerBoundsShowNoViolationEither(String configuration) throws IOException {
    assertHoldsIn(configuration);
  }

  private void assertHoldsIn(String configuration) throws IOException {
    Spin.Search search = new Spin(LEASES, directory, List.of(configuration)).searchAll(MAX_DEPTH);

    System.out.printf(
        "%s: no violation in %,d states (%.1f s)%n",
        configuration, search.states(), search.seconds());
  }

  @ParameterizedTest
  @MethodSource("omissions")
  @Tag(Tier.SOAK)
  @Tag(Area.SIMULATION)
  @Requires(Need.SPIN)
  void omittingARuleMakesTwoMembersActive(Omission omission) throws IOException {
    List<String> macros = new ArrayList<>(List.of(omission.configuration()));
    macros.addAll(omission.narrowing());
    macros.add("OMIT=" + omission.name());

    List<String> steps = new Spin(LEASES, directory, macros).findShortestPath();

    Spin.print(macros + "\n" + LEASES.rulesBySwitch().get(omission.name()), steps);
    assertThat(steps).anyMatch(step -> step.matches("Standby \\w+ becomes active"));
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.SIMULATION)
  @Requires(Need.SPIN)
  void withoutRule28AFailedHolderDelaysItsSuccessor() throws IOException {
    List<String> macros = new ArrayList<>(NARROWEST);
    macros.addAll(List.of("UNREPORTED_FAILURE", "OMIT=" + FAILOVER_SWITCH, "FIND=FailoverIsLate"));

    List<String> steps = new Spin(LEASES, directory, macros).findShortestPath();

    Spin.print(macros.toString(), steps);
    assertThat(steps).contains("A's service fails");
  }

  @ParameterizedTest
  @CsvSource({
    "RENEWALS, SuccessorIsActive",
    "BARRIER, SuccessorIsActive",
    "BARRIER, HolderLivesOnExtension",
    "RESTARTED_PEER, RestartedPeerSucceeds",
    "PEER_LISTS, HolderLivesOnPromises",
    "GAPS, HolderStartsAgain",
    "PROMISES_AND_EXTENSIONS, HolderLivesOnExtension",
    "PROMISES_AND_EXTENSIONS, HolderLivesOnPromises"
  })
  @Tag(Tier.SOAK)
  @Tag(Area.SIMULATION)
  @Requires(Need.SPIN)
  void theRulesStillLetMembersWork(String configuration, String state) throws IOException {
    List<String> macros = new ArrayList<>(List.of(configuration));
    macros.addAll(NARROWEST);
    macros.add("FIND=" + state);

    List<String> steps = new Spin(LEASES, directory, macros).findShortestPath();

    Spin.print(macros.toString(), steps);
    assertThat(steps).isNotEmpty();
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.SIMULATION)
  @Requires(Need.SPIN)
  void aTruncatedSearchDoesNotPass() throws IOException {
    Spin spin = new Spin(LEASES, directory, List.of("RENEWALS"));

    assertThatThrownBy(() -> spin.searchAll(5)).hasMessageContaining("is incomplete");
  }

  @Test
  void everySwitchIsUsedCheckedAndExplained() throws IOException {
    List<String> declared = LEASES.declaredSwitches();

    assertThat(LEASES.rulesBySwitch().keySet()).containsExactlyInAnyOrderElementsOf(declared);
    assertThat(Stream.concat(omissions().stream().map(Omission::name), Stream.of(FAILOVER_SWITCH)))
        .containsExactlyInAnyOrderElementsOf(declared);
    assertThat(ModelSources.matches("(?m)^\\| \\d+ \\| `(\\w+)`", LEASES.read("README.md")))
        .as("the counterexamples in README.md")
        .containsExactlyInAnyOrderElementsOf(declared);
  }

  /** Otherwise, a counterexample might exist with all rules too. */
  @Test
  void rulesAreOmittedOnlyFromConfigurationsThatPass() throws IOException {
    assertThat(omissions()).map(Omission::configuration).isSubsetOf(configurations().toList());
  }

  @Test
  void everySwitchCitesARuleOfTheArchitecturePage() throws IOException {
    String page = Files.readString(Checkout.root().resolve("docs/internals/architecture.md"));

    assertThat(LEASES.rulesBySwitch())
        .allSatisfy((name, rule) -> assertThat(rule).as("the comment on " + name).isNotEmpty());
    assertThat(LEASES.citedRules())
        .isNotEmpty()
        .isSubsetOf(ModelSources.matches("(?m)^\\| (\\d+) \\|", page));
  }
}
