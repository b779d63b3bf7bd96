package io.baton.cli.doctor;

import io.baton.files.internal.LeaseFormulas;
import io.baton.health.AmountText;
import io.baton.health.problem.Area;
import io.baton.health.problem.LinkRules;
import io.baton.health.problem.LinkRules.RoundTrip;
import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemCode;
import io.baton.health.problem.Remedy;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.ExamineResponse;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.WayExamination;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** Checks that TTLs and election timeouts are long enough for the measured round trips. */
final class TimingCheck {
  /**
   * The number of round trips that a lease must outlast: a lost renewal, a reconnect, and the next
   * renewal.
   */
  private static final int RENEWALS = 3;

  private TimingCheck() {}

  static CheckReport of(ClusterFacts facts) {
    List<Problem> findings = new ArrayList<>();
    List<String> measured = new ArrayList<>();
    if (facts.confirmedStatus().isPresent()) {
      GetStatusResponse status = facts.confirmedStatus().get();
      List<Group> groups =
          status.getGroupsList().stream()
              .filter(group -> !group.getDeleting())
              .sorted(Comparator.comparingLong(TimingCheck::ttl))
              .toList();
      long renewalMicros = MeasurementFormat.median(facts.roundMicros());
      measured.add("a renewal from here takes " + AmountText.micros(renewalMicros));
      groups.stream()
          .findFirst()
          .ifPresent(
              first -> measured.add("the shortest TTL is " + TimeFormats.setting(ttl(first))));
      checkMargin(groups, renewalMicros, safeTtlMillis(facts, status), status.getMaxTtlMillis())
          .ifPresent(findings::add);
    }
    List<RoundTrip> roundTrips = roundTrips(facts);
    roundTrips.stream()
        .max(Comparator.comparingLong(RoundTrip::micros))
        .ifPresent(longest ->
            measured.add("between coordinators up to " + AmountText.micros(longest.micros())));
    LinkRules.checkRoundTrips(roundTrips).ifPresent(findings::add);
    return new CheckReport(Area.ROUND_TRIPS, String.join("; ", measured), findings);
  }

  private static long ttl(Group group) {
    return group.getSpec().getTtlMillis();
  }

  /**
   * Returns the highest safe TTL of all coordinators, because the next leader may have a longer
   * election timeout than the current one.
   */
  private static long safeTtlMillis(ClusterFacts facts, GetStatusResponse leaderStatus) {
    return facts.roster().responding().stream()
        .flatMap(contact -> contact.status().stream())
        .mapToLong(GetStatusResponse::getSafeTtlMillis)
        .reduce(leaderStatus.getSafeTtlMillis(), Math::max);
  }

  private static Optional<Problem> checkMargin(
      List<Group> groups, long renewalMicros, long safeMillis, long maxMillis) {
    long needed = RENEWALS * renewalMicros / 1_000;
    List<Group> tight =
        groups.stream().filter(group -> renewalWindowMillis(group, ttl(group)) < needed).toList();
    if (tight.isEmpty()) {
      return Optional.empty();
    }
    Group first = tight.get(0);
    String latencyAdvice =
        "reduce the latency of the network to the leader, and of the coordinators' disks";
    OptionalLong sufficientTtl =
        LongStream.iterate(safeMillis, ttl -> ttl <= maxMillis, ttl -> ttl / 1_000 * 1_000 + 1_000)
            .filter(
                ttl -> tight.stream().allMatch(group -> renewalWindowMillis(group, ttl) >= needed))
            .findFirst();
    return Optional.of(
        Problem.of(
            ProblemCode.TTL_TIGHT,
            first.getName(),
            "a renewal from here takes %s, and the TTL of %s is too short for %d in a row: an active member with this latency can lose its lease after one brief delay"
                .formatted(AmountText.micros(renewalMicros), describe(tight), RENEWALS),
            Remedy.advice(
                sufficientTtl.isPresent()
                    ? setTtlAdvice(tight, sufficientTtl.getAsLong()) + "; or " + latencyAdvice
                    : latencyAdvice)));
  }

  /**
   * Returns the time from when a renewal is due until the agent gives up the lease: the TTL minus
   * the drift bound, the safety margin and the keepalive interval.
   */
  private static long renewalWindowMillis(Group group, long ttlMillis) {
    return ttlMillis
        - LeaseFormulas.driftMillis(ttlMillis)
        - TimeUnit.NANOSECONDS.toMillis(LeaseFormulas.defaultMarginNanos(ttlMillis))
        - LeaseFormulas.keepaliveMillis(ttlMillis, group.getSpec().getKeepaliveMillis());
  }

  private static String describe(List<Group> groups) {
    return AmountText.abbreviate(
        groups.stream()
            .map(each -> each.getName() + " (" + TimeFormats.setting(ttl(each)) + ")")
            .toList());
  }

  private static String setTtlAdvice(List<Group> groups, long ttlMillis) {
    return "baton group set %s --ttl %s%s"
        .formatted(
            groups.get(0).getName(),
            TimeFormats.setting(ttlMillis),
            groups.size() > 1 ? ", and likewise the others" : "");
  }

  private static List<RoundTrip> roundTrips(ClusterFacts facts) {
    List<RoundTrip> roundTrips = new ArrayList<>();
    for (ExamineResponse from : facts.examineResponses()) {
      for (WayExamination link : from.getWaysList()) {
        if (link.getApiFailure().isEmpty()) {
          roundTrips.add(
              new RoundTrip(
                  from.getCoordinatorId(),
                  link.getCoordinatorId(),
                  link.getRoundTripMicros(),
                  from.getElectionMinMillis()));
        }
      }
    }
    return roundTrips;
  }
}
