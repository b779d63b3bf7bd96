package io.baton.operator.internal.handover;

import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.EnumNames;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Site;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Checks that a host drain covers every lease holder that might run on the host. The coordinators
 * compare host names exactly, so this class also maps what an operator types to the name that the
 * members report. It does no I/O.
 */
public final class HostCheck {
  private static final int MAX_NAMES = 10;

  private HostCheck() {}

  /**
   * Returns the name under which the present members report the host, or under which former members
   * did if the host is idle.
   *
   * @throws CommandFailure if a drain of that name might leave a lease holder on the host
   */
  public static String verify(String host, List<Member> members) {
    List<String> matches = namesOf(host, members);
    if (matches.isEmpty()) {
      List<String> reported = reportedHosts(members, any -> true);
      throw refuse(
          host,
          "no present or former member reports that host ("
              + (reported.isEmpty()
                  ? "none reports any"
                  : "reported hosts: " + abbreviate(reported))
              + "). Check the name, or drain the members by name: baton drain GROUP MEMBER");
    }
    if (matches.size() > 1) {
      throw refuse(
          host,
          "members report several names that may refer to it ("
              + abbreviate(matches)
              + "). Give all members of one machine the same host name, or drain each name that"
              + " belongs to it");
    }
    requireHoldersReportHosts(host, members);
    return matches.get(0);
  }

  /** Fails if a present member holds a lease and does not report where it runs. */
  public static void requireHoldersReportHosts(String host, List<Member> members) {
    List<String> unknown = holdersWithout(Site::getHost, members);
    if (!unknown.isEmpty()) {
      throw refuse(
          host,
          "these lease holders report no host and might run on it: "
              + abbreviate(unknown)
              + ". Set their host, or drain those that run on it by name:"
              + " baton drain GROUP MEMBER");
    }
  }

  /** Returns the names of the present lease holders that do not report a part of their location. */
  static List<String> holdersWithout(Function<Site, String> part, List<Member> members) {
    return members.stream()
        .filter(member -> isPresent(member) && part.apply(member.getSite()).isEmpty())
        .filter(member -> member.getEpoch() != 0 || member.getSlotsHeld() > 0)
        .map(member -> MoveText.holder(member.getGroup(), member.getId()))
        .toList();
  }

  /**
   * Returns the reported names that may refer to the host. Present members take precedence, because
   * only a drain of their name moves a lease.
   */
  public static List<String> namesOf(String host, List<Member> members) {
    if (!isIdle(host, members)) {
      return matches(host, reportedHosts(members, HostCheck::isPresent));
    }
    List<String> former = matches(host, reportedHosts(members, any -> true));
    return former.contains(host) ? List.of(host) : former;
  }

  /** Returns whether no present member reports the host. */
  public static boolean isIdle(String host, List<Member> members) {
    return matches(host, reportedHosts(members, HostCheck::isPresent)).isEmpty();
  }

  private static List<String> reportedHosts(List<Member> members, Predicate<Member> which) {
    return members.stream()
        .filter(which)
        .map(member -> member.getSite().getHost())
        .filter(host -> !host.isEmpty())
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the only known name that matches the host, or else the host as it was given. */
  public static String resolve(String host, Collection<String> known) {
    List<String> matches = matches(host, known);
    return matches.size() == 1 ? matches.get(0) : host;
  }

  private static List<String> matches(String host, Collection<String> known) {
    String wanted = canonical(host);
    return known.stream().filter(name -> mayBeSameHost(wanted, canonical(name))).toList();
  }

  /**
   * Returns whether the names are equal, or one is the short form of the other. Two qualified names
   * in different domains are different hosts.
   */
  private static boolean mayBeSameHost(String one, String other) {
    return one.equals(other) || one.equals(shortName(other)) || other.equals(shortName(one));
  }

  private static String canonical(String host) {
    return host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
  }

  private static String shortName(String host) {
    return host.split("\\.", 2)[0];
  }

  private static boolean isPresent(Member member) {
    return member.getPresence() != Presence.PRESENCE_GONE;
  }

  /** Lists the first ten names, and counts the others. */
  public static String abbreviate(List<String> names) {
    String first = String.join(", ", names.subList(0, Math.min(MAX_NAMES, names.size())));
    return names.size() > MAX_NAMES
        ? first + " and " + (names.size() - MAX_NAMES) + " more"
        : first;
  }

  private static CommandFailure refuse(String host, String reason) {
    return CommandFailure.precondition(
        EnumNames.printable("cannot verify host " + host + ": " + reason));
  }
}
