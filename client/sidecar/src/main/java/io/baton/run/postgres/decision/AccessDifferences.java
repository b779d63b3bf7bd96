package io.baton.run.postgres.decision;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the authentication rules that would lock clients out if a standby took over.
 *
 * <p>A rule is a line with the type, the database, the user, the address if there is one, and the
 * method. The lines of {@code pg_ident.conf} begin with {@code map}.
 */
public final class AccessDifferences {
  private static final String MAPPING = "map ";

  private AccessDifferences() {}

  /**
   * Returns a warning, or an empty string. A standby may admit more clients than its primary.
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
        .map(text -> "a promotion could lock out clients: " + text)
        .orElse("");
  }

  private static List<String> rules(String text, Collection<String> hosts) {
    return text.lines()
        .filter(rule -> !rule.isEmpty() && !namesHost(rule, hosts))
        .distinct()
        .toList();
  }

  private static Optional<String> missing(List<String> standby, List<String> primary) {
    Set<String> known = new HashSet<>(standby);
    List<String> missing = primary.stream().filter(rule -> !known.contains(rule)).toList();
    return missing.stream()
        .findFirst()
        .map(rule ->
            "only the primary's %s has \"%s\"%s"
                .formatted(
                    rule.startsWith(MAPPING) ? "pg_ident.conf" : "pg_hba.conf",
                    rule.startsWith(MAPPING) ? rule.substring(MAPPING.length()) : rule,
                    missing.size() == 1 ? "" : " and " + (missing.size() - 1) + " more"));
  }

  /** The first rule that matches a client decides, so the order matters too. */
  private static Optional<String> hidden(List<String> standby, List<String> primary) {
    Set<String> shared = new HashSet<>(primary);
    Set<String> earlierOnPrimary = new HashSet<>();
    for (String rule : primary) {
      for (String earlier : standby.subList(0, standby.indexOf(rule))) {
        if (!earlierOnPrimary.contains(earlier)
            && (shared.contains(earlier) || earlier.endsWith(" reject"))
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
        && mayOverlap(earlier.get(2), rule.get(2));
  }

  /** Only two plain names are certain to differ. */
  private static boolean mayOverlap(String one, String other) {
    String several = "all|same(user|role|group)|[+/].*";
    return one.equals(other) || one.matches(several) || other.matches(several);
  }

  private static boolean namesHost(String rule, Collection<String> hosts) {
    List<String> words = words(rule);
    return words.size() > 3 && !Collections.disjoint(words.subList(3, words.size()), hosts);
  }

  private static List<String> words(String rule) {
    return List.of(rule.split(" ", -1));
  }
}
