package io.baton.coordinator.ui;

import com.google.gson.Gson;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.health.GroupHealth;
import io.baton.health.ReportedConditions;
import io.baton.health.problem.GroupFacts;
import io.baton.health.problem.Problem;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Handover;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Obstacle;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.StopKind;
import io.baton.proto.v1.Vacancy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Serializes the cluster, groups and handovers for the event stream, each as one line of JSON.
 * Performs no I/O.
 */
final class PageJson {
  /**
   * The maximum number of members listed in a group's row. The page loads the others when the user
   * opens the group.
   */
  private static final int MAX_LISTED_MEMBERS = 8;

  private static final Gson GSON = new Gson();
  private static final Set<String> FAILOVERS =
      Arrays.stream(ChangeCause.values())
          .filter(ChangeCause::isFailover)
          .map(cause -> "CAUSE_" + cause.name())
          .collect(Collectors.toUnmodifiableSet());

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
    row.put("vacancies", group.getDeleting() ? List.of() : vacancies(group));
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

  /** Serializes the handover that the given event completes. */
  static String handover(Event event) {
    Map<String, Object> json =
        handover(event.getGroup(), event.getSlot(), event.getHandover(), event.getAtMillis());
    json.put("revision", event.getRevision());
    json.put("to", event.getMember());
    return GSON.toJson(json);
  }

  /** Describes the handovers that have no successor yet, in the same form as the completed ones. */
  private static List<Map<String, Object>> vacancies(Group group) {
    List<Map<String, Object>> all = new ArrayList<>();
    for (Vacancy vacancy : group.getVacanciesList()) {
      Handover handover = vacancy.getHandover();
      Map<String, Object> json =
          handover(group.getName(), vacancy.getSlot(), handover, handover.getFreedAtMillis());
      json.put("to", "");
      json.put("slots", vacancy.getSlots());
      json.put("detail", handover.getDetail());
      all.add(json);
    }
    return all;
  }

  private static Map<String, Object> handover(
      String group, int slot, Handover handover, long atMillis) {
    return new TreeMap<>(
        Map.of(
            "group",
            group,
            "slot",
            slot,
            "from",
            handover.getFrom(),
            "cause",
            displayName(handover.getCause()),
            "failover",
            FAILOVERS.contains(handover.getCause().name()),
            "forced",
            handover.getStop() == StopKind.STOP_KIND_FORCED,
            "beganMillis",
            beganMillis(handover, atMillis),
            "atMillis",
            atMillis));
  }

  /**
   * Returns the time at which the handover began. The silent period is measured up to the end of
   * the lease, and may start after detection.
   */
  private static long beganMillis(Handover handover, long atMillis) {
    long detected = handover.getDetectedAtMillis();
    long freed = Math.max(detected, handover.getFreedAtMillis());
    long silentSince = freed - handover.getSilentMillis();
    return detected == 0 ? atMillis : Math.min(detected, silentSince);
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
            Map.entry("drainedHosts", List.copyOf(status.getDrainedHostsList())),
            Map.entry("drainedZones", List.copyOf(status.getDrainedZonesList())),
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
