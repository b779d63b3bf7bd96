package io.baton.run.postgres.decision;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds the authentication rules that would lock clients out if a standby took over.
 *
 * <p>A rule is a line with the type, the database, the user, the address if there is one, and the
 * method. The lines of {@code pg_ident.conf} begin with {@code map}.
 */
public final class AccessDifferences {
  static final String LOCKOUT = "a promotion could lock out clients: ";

  private static final String MAPPING = "map ";

  private AccessDifferences() {}

  /**
   * Returns the first difference, or an empty string. A standby may admit more clients than its
   * primary.
   *
   * @param standby the standby's rules, in their order
   * @param primary the primary's rules, or an empty string if they are unknown
   * @param hosts the names and addresses of both, whose rules may differ because each names the
   *     other
   */
  public static String describe(String standby, String primary, Collection<String> hosts) {
    List<String> here = rules(standby, hosts);
    List<String> there = rules(primary, hosts);
    return missing(here, there)
        .or(() -> hidden(here, there))
        .map(text -> LOCKOUT + text)
        .orElse("");
  }

  /** Like {@link #describe}, for a rejection that the standby lacks, which locks nobody out. */
  public static String describeExposure(String standby, String primary, Collection<String> hosts) {
    List<String> here = rules(standby, hosts);
    return rules(primary, hosts).stream()
        .filter(rule -> isRejection(rule) && !here.contains(rule))
        .findFirst()
        .map(
            "a promotion could admit more clients: only the primary's pg_hba.conf has \"%s\""
                ::formatted)
        .orElse("");
  }

  private static boolean isRejection(String rule) {
    return rule.endsWith(" reject") && !rule.startsWith(MAPPING);
  }

  private static List<String> rules(String text, Collection<String> hosts) {
    return text.lines()
        .filter(rule -> !rule.isEmpty() && !namesHost(rule, hosts))
        .distinct()
        .toList();
  }

  private static Optional<String> missing(List<String> standby, List<String> primary) {
    List<String> missing =
        primary.stream().filter(rule -> !isRejection(rule) && placeOf(rule, standby) < 0).toList();
    return missing.stream()
        .findFirst()
        .map(rule ->
            "only the primary's %s has \"%s\"%s"
                .formatted(
                    rule.startsWith(MAPPING) ? "pg_ident.conf" : "pg_hba.conf",
                    rule.startsWith(MAPPING) ? rule.substring(MAPPING.length()) : rule,
                    missing.size() == 1 ? "" : " and " + (missing.size() - 1) + " more"));
  }

  /** Returns the index of the rule, or of one that admits all its clients, or else -1. */
  private static int placeOf(String rule, List<String> rules) {
    int same = rules.indexOf(rule);
    return same >= 0 || rule.startsWith(MAPPING)
        ? same
        : IntStream.range(0, rules.size())
            .filter(index -> covers(words(rules.get(index)), words(rule)))
            .findFirst()
            .orElse(-1);
  }

  private static boolean covers(List<String> wide, List<String> rule) {
    return wide.getLast().equals(rule.getLast())
        && (wide.get(0).equals(rule.get(0))
            || (wide.get(0).equals("host") && rule.get(0).startsWith("host")))
        && (wide.get(1).equals(rule.get(1))
            || (wide.get(1).equals("all") && !rule.get(1).equals("replication")))
        && (wide.get(2).equals(rule.get(2)) || wide.get(2).equals("all"))
        && (address(wide).equals(address(rule))
            || address(wide).equals(List.of("all"))
            || network(wide)
                .flatMap(net -> network(rule).map(own -> own.startsWith(net)))
                .orElse(false));
  }

  /** Returns the address and the mask, a name, or nothing. */
  private static List<String> address(List<String> rule) {
    return rule.size() > 4 ? rule.subList(3, rule.size() - 1) : List.of();
  }

  /** Returns the family and the bits of a rule's network, so that a subnet begins with them. */
  private static Optional<String> network(List<String> rule) {
    List<String> address = address(rule);
    try {
      return address.size() == 2
          ? Optional.of(
              bits(address.get(0)).substring(0, bits(address.get(1)).lastIndexOf('1') + 1))
          : Optional.empty();
    } catch (IllegalArgumentException | IndexOutOfBoundsException notAnAddress) {
      return Optional.empty();
    }
  }

  /** The result begins with the address's length, and with a bit that every mask covers. */
  private static String bits(String literal) {
    byte[] bytes = InetAddress.ofLiteral(literal).getAddress();
    return (bytes.length == 4 ? "4" : "6")
        + new BigInteger(1, bytes).setBit(8 * bytes.length).toString(2);
  }

  /** The first rule that matches a client decides, so the order matters too. */
  private static Optional<String> hidden(List<String> standby, List<String> primary) {
    Set<String> shared = new HashSet<>(primary);
    Set<String> earlierOnPrimary = new HashSet<>();
    for (String rule : primary) {
      for (String earlier : standby.subList(0, Math.max(0, placeOf(rule, standby)))) {
        if (!earlierOnPrimary.contains(earlier)
            && (shared.contains(earlier) || isRejection(earlier))
            && mayHide(words(earlier), words(rule))) {
          return Optional.of(
              "only this node's pg_hba.conf has \"%s\" before \"%s\"".formatted(earlier, rule));
        }
      }
      earlierOnPrimary.add(rule);
    }
    return Optional.empty();
  }

  private static boolean mayHide(List<String> earlier, List<String> rule) {
    String method = rule.get(rule.size() - 1);
    return !(rule.get(0) + " ").equals(MAPPING)
        && !(earlier.get(0) + " ").equals(MAPPING)
        && !method.equals("reject")
        && !method.equals(earlier.get(earlier.size() - 1))
        && earlier.get(0).equals("local") == rule.get(0).equals("local")
        && mayOverlap(earlier.get(1), rule.get(1))
        && mayOverlap(earlier.get(2), rule.get(2))
        && network(earlier)
            .flatMap(
                one -> network(rule).map(other -> one.startsWith(other) || other.startsWith(one)))
            .orElse(true);
  }

  /** Only two plain names are certain to differ. */
  private static boolean mayOverlap(String one, String other) {
    String several = "all|same(user|role|group)|[+/].*";
    return one.equals(other) || one.matches(several) || other.matches(several);
  }

  private static boolean namesHost(String rule, Collection<String> hosts) {
    List<String> address = address(words(rule));
    return !address.isEmpty()
        && hosts.contains(address.getFirst())
        && (address.size() == 1 || address.get(1).matches("(255\\.){3}255|(ffff:){7}ffff"));
  }

  private static List<String> words(String rule) {
    return List.of(rule.split(" ", -1));
  }
}
