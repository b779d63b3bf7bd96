package io.baton.health.problem;

import io.baton.health.AmountText;
import io.baton.health.TimeText;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.CoordinatorCondition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The problems of paths to coordinators that work, but are slow or lead to the wrong one. {@code
 * baton doctor} applies the same rules to its own measurements.
 */
public final class LinkRules {
  private LinkRules() {}

  /** The shortest of several round trips, and the minimum election timeout of their sender. */
  public record RoundTrip(String from, String to, long micros, long electionMinMillis) {}

  static void check(ProblemFacts facts, Consumer<Problem> found) {
    List<RoundTrip> trips = new ArrayList<>();
    for (CoordinatorCondition from : facts.currentReports()) {
      long electionMillis = from.getSetup().getElectionMinMillis();
      from.getRoundTripMicrosMap()
          .forEach((to, micros) ->
              trips.add(new RoundTrip(from.getCoordinatorId(), to, micros, electionMillis)));
    }
    checkRoundTrips(trips).ifPresent(found);
    for (Coordinator owner : facts.status().getCoordinatorsList()) {
      facts.status().getConditionsList().stream()
          .filter(each -> each.getCoordinatorId().equals(owner.getId()))
          .map(CoordinatorCondition::getAddressTakenBy)
          .filter(other -> !other.isEmpty())
          .forEach(other -> found.accept(addressTaken(owner, other)));
    }
  }

  /**
   * Reports the longest round trip that exceeds the heartbeat interval, which is half of the
   * minimum election timeout.
   */
  public static Optional<Problem> checkRoundTrips(List<RoundTrip> trips) {
    return trips.stream()
        .filter(trip -> trip.micros() > trip.electionMinMillis() * 1_000 / 2)
        .max(Comparator.comparingLong(RoundTrip::micros))
        .map(LinkRules::slow);
  }

  private static Problem slow(RoundTrip trip) {
    long minMillis = (trip.micros() * 4 / 100_000 + 1) * 100;
    return Problem.of(
        ProblemCode.ELECTION_TIGHT,
        "",
        "a round trip from %s to %s takes %s, over half of the minimum election timeout (%s): this causes unnecessary elections"
            .formatted(
                trip.from(),
                trip.to(),
                AmountText.micros(trip.micros()),
                TimeText.span(trip.electionMinMillis())),
        Remedy.advice(
            "set timing.election-timeout to %s on all coordinators, which raises the safe TTL; or move them closer together"
                .formatted(TimeText.range(minMillis, 2 * minMillis))));
  }

  /** Returns the problem that another coordinator responds at the owner's API address. */
  public static Problem addressTaken(Coordinator owner, String other) {
    return Problem.of(
        ProblemCode.ADDRESS_TAKEN,
        owner.getId(),
        "%s is the address of %s, but the response came from %s"
            .formatted(owner.getApiAddress(), owner.getId(), other),
        Remedy.advice(
            "check where the host name or forwarded port points; each coordinator needs its own address"));
  }
}
