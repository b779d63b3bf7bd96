package io.baton.cli.text;

import io.baton.files.internal.MetadataKeys;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.health.GroupHealth;
import io.baton.health.ReportedConditions;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.LockClaim;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Presence;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats the tables of the listing subcommands. */
public final class ListTables {
  private ListTables() {}

  /** Returns a table with one row per group. */
  public static String groups(List<Group> groups, Display display) {
    return new Table<Group>()
        .text("GROUP", Group::getName)
        .text("MODE", g -> EnumNames.of(g.getSpec().getMode()))
        .text("ACTIVE", ListTables::actives)
        .number("EPOCH", ListTables::epochs)
        .number("PRESENT", Group::getMembersPresent)
        .number("READY", Group::getMembersReady)
        .number("TTL", g -> TimeFormats.setting(g.getSpec().getTtlMillis()))
        .optional()
        .number("REVISION", Group::getSpecRevision)
        .optional()
        .message("NOTE", ListTables::note)
        .render(groups, display);
  }

  private static String actives(Group group) {
    return actives(GroupHealth.activeLeases(group));
  }

  /** Returns the names of the lease holders, or their count if there are many. */
  public static String actives(List<Lease> leases) {
    return GroupHealth.names(leases.stream().map(Lease::getMember).distinct().toList());
  }

  private static String epochs(Group group) {
    return group.getLeasesCount() > GroupHealth.MAX_NAMES
        ? ""
        : GroupHealth.activeLeases(group).stream()
            .map(lease -> Long.toString(lease.getEpoch()))
            .collect(Collectors.joining(", "));
  }

  private static String note(Group group) {
    if (group.getDeleting()) {
      return "being deleted";
    }
    if (GroupHealth.isNotWorking(group)) {
      return "no member works: " + GroupHealth.downReason(group);
    }
    return group.getWarningsCount() == 0
        ? ""
        : "has warnings: baton group describe " + group.getName();
  }

  /** Returns a table with one row per member. Within a group, departed members come last. */
  public static String members(List<Member> members, Display display) {
    Comparator<Member> order =
        Comparator.comparing(Member::getGroup).thenComparing(ListTables::isGone);
    return addMemberColumns(new Table<Member>().text("GROUP", Member::getGroup), "ROLE")
        .render(members.stream().sorted(order).toList(), display);
  }

  /** Appends the member columns to a table, using the given header for the role column. */
  static Table<Member> addMemberColumns(Table<Member> table, String role) {
    return table
        .text("MEMBER", Member::getId)
        .text(role, ListTables::role)
        .text("READINESS", m -> isGone(m) ? "" : EnumNames.of(m.getReadiness()))
        .text("PRESENCE", m -> EnumNames.of(m.getPresence()))
        .optional()
        .number("EPOCH", m -> EnumNames.orEmpty(m.getEpoch()))
        .text("ROLLOUT", MemberText::rollout)
        .omitIfEmpty()
        .text("DATA", m -> ReplicationText.state(m))
        .omitIfEmpty()
        .number("LAG", m -> m.hasReplica() ? ReplicationText.lag(m.getReplica()) : "")
        .omitIfEmpty()
        .number("APPLIED LAG", m -> ReplicationText.appliedLag(m.getReplica()))
        .omitIfEmpty()
        .text(
            "FLOATING IP",
            m -> m.getEpoch() == 0 ? "" : m.getMetadataOrDefault(MetadataKeys.FLOATING_IP, ""))
        .omitIfEmpty()
        .optional()
        .text("ZONE", m -> m.getSite().getZone())
        .omitIfEmpty()
        .optional()
        .text("HOST", m -> m.getSite().getHost())
        .omitIfEmpty()
        .optional()
        .text("ADDRESS", Member::getAddress)
        .omitIfEmpty()
        .optional()
        .number("LAST RENEWAL", ListTables::lastRenewal)
        .optional()
        .message("NOTE", MemberText::note);
  }

  static String role(Member member) {
    if (isGone(member)) {
      return "";
    }
    if (member.getStopping()) {
      return "STOPPING";
    }
    boolean restarting = ReportedConditions.has(member, Source.WORK, Kind.STARTING);
    return member.getStarting() || restarting ? "STARTING" : EnumNames.of(member.getRole());
  }

  /** Returns whether the member has left or was lost. */
  public static boolean isGone(Member member) {
    return member.getPresence() == Presence.PRESENCE_GONE;
  }

  static String lastRenewal(Member member) {
    return isGone(member) ? "" : TimeFormats.span(member.getRenewedMillisAgo()) + " ago";
  }

  static String goneNote(Member member) {
    return isGone(member)
        ? "gone since "
            + TimeFormats.instant(member.getGoneAtMillis())
            + ": "
            + EnumNames.of(member.getGoneCause())
        : "";
  }

  /** Returns a table with one row per lease. */
  public static String leases(List<Lease> leases, Display display) {
    return new Table<Lease>()
        .text("GROUP", Lease::getGroup)
        .number("SLOT", Lease::getSlot)
        .text("MEMBER", Lease::getMember)
        .number("EPOCH", Lease::getEpoch)
        .text("STATE", LeaseText::state)
        .text("GRANTED", l -> TimeFormats.instant(l.getGrantedAtMillis()))
        .optional()
        .text("ADDRESS", Lease::getAddress)
        .omitIfEmpty()
        .optional()
        .number("TTL", l -> TimeFormats.setting(l.getTtlMillis()))
        .optional()
        .number("LAST RENEWAL", l -> TimeFormats.span(l.getRenewedMillisAgo()) + " ago")
        .optional()
        .message("NOTE", LeaseText::note)
        .render(leases, display);
  }

  /** Returns a table with one row per lock claim. */
  public static String locks(List<LockClaim> claims, Display display) {
    return new Table<LockClaim>()
        .text("GROUP", LockClaim::getGroup)
        .text("LOCK", LockClaim::getName)
        .text("MEMBER", LockClaim::getMember)
        .text("STATE", LockClaim::getPhase)
        .number("EPOCH", LockClaim::getEpoch)
        .optional()
        .number("PERMITS", ListTables::permits)
        .omitIfEmpty()
        .text("TAKEN UNTIL", ListTables::takenUntil)
        .omitIfEmpty()
        .render(claims, display);
  }

  private static String takenUntil(LockClaim claim) {
    return claim.getPhase().equals("ORPHANED")
        ? TimeFormats.instant(claim.getPersistsUntilMillis())
        : "";
  }

  private static String permits(LockClaim claim) {
    if (claim.getPermits() == Integer.MAX_VALUE) {
      return "shared";
    }
    return claim.getPermits() == 1 ? "" : Integer.toString(claim.getPermits());
  }

  /** Returns a table with one row per coordinator. */
  public static String coordinators(List<Coordinator> coordinators, Display display) {
    return coordinators(coordinators, Map.of(), display);
  }

  /**
   * Returns the coordinator table with the given versions, keyed by id. The version column is
   * omitted if no version is known.
   */
  public static String coordinators(
      List<Coordinator> coordinators, Map<String, String> versions, Display display) {
    return new Table<Coordinator>()
        .text("ID", Coordinator::getId)
        .text("RAFT", Coordinator::getRaftRole)
        .text("VOTER", c -> c.getVoter() ? "yes" : "no")
        .text("API", Coordinator::getApiAddress)
        .text("RAFT ADDRESS", Coordinator::getRaftAddress)
        .optional()
        .text("HTTP", Coordinator::getHttpAddress)
        .optional()
        .number("MATCHED", Coordinator::getMatchIndex)
        .number("LAST CONTACT", ListTables::lastContact)
        .text("VERSION", c -> versions.getOrDefault(c.getId(), ""))
        .omitIfEmpty()
        .render(coordinators, display);
  }

  static String lastContact(Coordinator coordinator) {
    return coordinator.getLastContactMillis() == 0
        ? ""
        : TimeFormats.span(coordinator.getLastContactMillis()) + " ago";
  }

  /** Returns a table with one row per event, in the given order. */
  public static String events(List<Event> events, Display display) {
    return addEventDetailColumns(eventColumns().text("GROUP", Event::getGroup))
        .render(events, display);
  }

  /** Returns the table for the events of one group, without the group column. */
  public static String eventsOfGroup(List<Event> events, Display display) {
    return addEventDetailColumns(eventColumns()).render(events, display);
  }

  private static Table<Event> eventColumns() {
    return new Table<Event>()
        .number("REVISION", Event::getRevision)
        .text("AT", e -> TimeFormats.instant(e.getAtMillis()))
        .text("TYPE", Event::getType)
        .optional();
  }

  private static Table<Event> addEventDetailColumns(Table<Event> table) {
    return table
        .text("MEMBER", Event::getMember)
        .optional()
        .number("EPOCH", e -> EnumNames.orEmpty(e.getEpoch()))
        .optional()
        .text("CAUSE", e -> EnumNames.of(e.getCause()))
        .optional()
        .message("WHAT HAPPENED", EventLine::shortSentence);
  }
}
