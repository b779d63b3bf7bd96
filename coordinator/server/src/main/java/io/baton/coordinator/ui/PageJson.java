package io.baton.coordinator.ui;

import com.google.gson.Gson;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.health.GroupHealth;
import io.baton.health.ReportedConditions;
import io.baton.health.problem.GroupFacts;
import io.baton.health.problem.Problem;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.Incident;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Obstacle;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Serializes the cluster, groups and incidents for the event stream, each as one line of JSON.
 * Performs no I/O.
 */
final class PageJson {
  /**
   * The maximum number of members listed in a group's row. The page loads the others when the user
   * opens the group.
   */
  private static final int MAX_LISTED_MEMBERS = 8;

  private static final Gson GSON = new Gson();
  private static final JsonFormat.Printer PROTO_JSON =
      JsonFormat.printer().omittingInsignificantWhitespace();

  private PageJson() {}

  /**
   * Serializes a group's row. It contains no elapsed times, so that it stays identical while
   * nothing changes.
   */
  static String row(GroupFacts facts, List<Problem> problems) {
    Group group = facts.group();
    List<Member> members = facts.members();
    Map<String, List<Lease>> leases =
        group.getLeasesList().stream().collect(Collectors.groupingBy(Lease::getMember));
    List<Map<String, Object>> listed =
        members.stream()
            .sorted(
                Comparator.comparing((Member item) -> !leases.containsKey(item.getId()))
                    .thenComparing(Member::getPresence))
            .limit(MAX_LISTED_MEMBERS)
            .map(item -> member(item, leases.getOrDefault(item.getId(), List.of())))
            .toList();
    Map<String, Object> row =
        new TreeMap<>(
            Map.of(
                "name", group.getName(),
                "mode", displayName(group.getSpec().getMode()).replace(' ', '-'),
                "ttlMillis", group.getSpec().getTtlMillis(),
                "deleting", group.getDeleting(),
                "held", GroupHealth.activeLeases(group).size(),
                "wanted", GroupHealth.desiredSlots(group),
                "present", group.getMembersPresent(),
                "members", listed,
                "more", members.size() - listed.size(),
                "concerns", concerns(problems)));
    row.put("releasing", group.getLeasesList().stream().filter(Lease::hasRelease).count());
    row.put("replicated", group.hasReplication());
    row.put("problemJobs", facts.problemJobs().size());
    return GSON.toJson(row);
  }

  private static Map<String, Object> member(Member member, List<Lease> leases) {
    return Map.of(
        "id", member.getId(),
        "host", member.getSite().getHost(),
        "state", leases.isEmpty() ? nonHolderState(member) : holderState(member, leases),
        "slots", leases.size(),
        "epoch", leases.stream().mapToLong(Lease::getEpoch).max().orElse(0));
  }

  private static String holderState(Member member, List<Lease> leases) {
    if (leases.stream()
        .allMatch(lease -> lease.getRevokedAtRevision() != 0 || lease.hasRelease())) {
      return "stopping";
    }
    if (leases.stream().allMatch(GroupHealth::hasFault)) {
      return "not working";
    }
    boolean restarting = ReportedConditions.has(member, Source.WORK, Kind.STARTING);
    return !restarting && leases.stream().anyMatch(Lease::getStarted) ? "active" : "starting";
  }

  private static String nonHolderState(Member member) {
    if (member.getPresence() == Presence.PRESENCE_GONE) {
      return "gone";
    }
    if (member.getDrained()) {
      return "drained";
    }
    return member.getReadiness() == Readiness.READINESS_READY
            && member.getObstacle() != Obstacle.OBSTACLE_UNSPECIFIED
        ? displayName(member.getObstacle())
        : displayName(member.getReadiness());
  }

  /** Serializes an incident as the API does, with the hosts under which the search finds it. */
  static String incident(Incident incident, List<String> hosts) {
    try {
      return "{\"incident\":%s,\"hosts\":%s}".formatted(PROTO_JSON.print(incident), of(hosts));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("an incident has no field of an unknown type", e);
    }
  }

  static String cluster(
      HelloResponse local, GetStatusResponse status, List<Problem> problems, long atMillis) {
    return GSON.toJson(
        Map.ofEntries(
            Map.entry("name", local.getClusterName()),
            Map.entry("self", local.getCoordinatorId()),
            Map.entry("version", local.getVersion()),
            Map.entry("revision", local.getRevision()),
            Map.entry("atMillis", atMillis),
            Map.entry("leader", status.getLeaderId()),
            Map.entry("term", status.getTerm()),
            Map.entry("knownAtMillis", status.getKnownAtMillis()),
            Map.entry(
                "coordinators",
                status.getCoordinatorsList().stream()
                    .map(item ->
                        Map.of(
                            "id", item.getId(),
                            "role", item.getRaftRole().toLowerCase(Locale.ROOT),
                            "http", item.getHttpAddress()))
                    .toList()),
            Map.entry("concerns", concerns(problems))));
  }

  private static List<Map<String, Object>> concerns(List<Problem> problems) {
    return problems.stream()
        .<Map<String, Object>>map(problem ->
            new TreeMap<>(
                Map.of(
                    "code", problem.code().id(),
                    "severity", problem.severity().name(),
                    "subject", problem.subject(),
                    "sinceMillis", problem.sinceMillis(),
                    "text", problem.text(),
                    "advice", problem.remedy().advice(),
                    "command", problem.remedy().command())))
        .toList();
  }

  static String of(Object object) {
    return GSON.toJson(object);
  }

  /**
   * Converts an enum constant to display text, such as {@code CAUSE_SESSION_EXPIRED} to "session
   * expired".
   */
  private static String displayName(Enum<?> value) {
    String name = value.name();
    return name.substring(name.indexOf('_') + 1).replace('_', ' ').toLowerCase(Locale.ROOT);
  }
}
