package io.baton.health.problem;

import io.baton.proto.v1.Lease;
import io.baton.proto.v1.ProblemOnset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The problems of a cluster: first those of the cluster itself, then those of each group by name,
 * and the most severe first within each. Immutable, and {@link #of} is pure.
 */
public final class Problems {

  /** Reports the problems of one kind, of the cluster or of any of its groups. */
  private interface ClusterRule {
    void check(ProblemFacts facts, Consumer<Problem> found);
  }

  /** Reports the problems of one kind that a group has. */
  private interface GroupRule {
    void check(ProblemFacts facts, GroupFacts group, Consumer<Problem> found);
  }

  private static final List<ClusterRule> CLUSTER_RULES =
      List.of(
          ClusterRules::check, //
          DiskRules::check,
          ResourceRules::check,
          PeerPathRule::check,
          LinkRules::check,
          ClockRules::check,
          SetupRules::check,
          BackupRules::check,
          CertificateRules::check,
          CredentialFileRule::check,
          RefusalRules::check,
          BrokenPathRule::check,
          WaitingFailoverRule::check,
          DrainRules::checkCluster,
          OldTokenRule::check);

  private static final List<GroupRule> GROUP_RULES =
      List.of(
          SlotRules::check,
          LostLeasesRule::check,
          HandoverRules::check,
          ReplicationRules::check,
          OperatorRules::check,
          SurvivalRule::check,
          DrainRules::checkGroup,
          BlockedDrainRule::check,
          RolloutProblemRule::check,
          MemberRules::check,
          SettingRules::check,
          JobRules::check);

  private static final Comparator<Problem> ORDER =
      Comparator.comparing(Problem::group)
          .thenComparing(Problem::severity, Comparator.reverseOrder());

  private final List<Problem> all;
  private final Map<String, List<Problem>> byGroup;

  private Problems(List<Problem> all) {
    this.all = all;
    this.byGroup = all.stream().collect(Collectors.groupingBy(Problem::group));
  }

  /** Derives the problems. Those of a group that is not in the status are left out. */
  public static Problems of(ProblemFacts facts) {
    List<Problem> found = new ArrayList<>();
    VoterCountRule.check(facts, found::add);
    CoordinatorRules.check(facts, found::add);
    ExtensionRule.check(facts, found::add);
    // Without a leader, nothing else in the status is known to be current.
    if (!facts.isLeaderless()) {
      List<GroupFacts> groups = facts.groups();
      CLUSTER_RULES.forEach(rule -> rule.check(facts, found::add));
      for (GroupFacts group : groups) {
        GROUP_RULES.forEach(rule -> rule.check(facts, group, found::add));
      }
      Collection<String> names = groups.stream().map(GroupFacts::name).collect(Collectors.toSet());
      found.removeIf(problem -> !problem.group().isEmpty() && !names.contains(problem.group()));
    }
    return new Problems(
        withOnsets(found, facts.status().getProblemOnsetsList()).stream()
            .map(problem -> RollingChanges.excuse(problem, facts))
            .map(problem -> SlotRules.excuseNewGroup(problem, facts))
            .sorted(ORDER)
            .toList());
  }

  /**
   * Returns the groups on which the problems depend. A status without the other groups and their
   * members has the same problems. This also holds for each part of a status that is split by
   * group.
   */
  public static Set<String> relevantGroups(ProblemFacts facts) {
    Set<String> names = new HashSet<>(of(facts).byGroup.keySet());
    DrainRules.queuedLeases(facts.status()).map(Lease::getGroup).forEach(names::add);
    // The refusal of an agent whose groups are missing counts as a problem of the cluster.
    facts.status().getRefusalsList().forEach(refusal -> names.addAll(refusal.getGroupsList()));
    return names;
  }

  /** Dates the problems whose facts have no time by the leader's first observation. */
  private static List<Problem> withOnsets(List<Problem> problems, List<ProblemOnset> onsets) {
    Map<Problem.Key, Long> firstSeen = new HashMap<>();
    for (ProblemOnset onset : onsets) {
      firstSeen.put(
          new Problem.Key(onset.getCode(), onset.getGroup(), onset.getSubject()),
          onset.getSinceMillis());
    }
    return problems.stream()
        .map(problem ->
            problem.sinceMillis() == 0
                ? problem.since(firstSeen.getOrDefault(problem.key(), 0L))
                : problem)
        .toList();
  }

  /** Returns the same problems, with those of the given codes as notes. */
  public Problems withNotes(Collection<ProblemCode> codes) {
    return new Problems(
        all.stream()
            .map(each -> codes.contains(each.code()) ? each.withSeverity(Severity.NOTE) : each)
            .sorted(ORDER)
            .toList());
  }

  /** Returns these problems and one more, which the caller has observed itself. */
  public Problems with(Problem problem) {
    return new Problems(Stream.concat(all.stream(), Stream.of(problem)).sorted(ORDER).toList());
  }

  public List<Problem> all() {
    return all;
  }

  /** Returns the problems that concern no particular group. */
  public List<Problem> ofCluster() {
    return ofGroup("");
  }

  public List<Problem> ofGroup(String group) {
    return List.copyOf(byGroup.getOrDefault(group, List.of()));
  }

  /** Returns the highest severity among the problems, or empty if there is none. */
  public static Optional<Severity> worst(List<Problem> problems) {
    return problems.stream().map(Problem::severity).max(Comparator.naturalOrder());
  }
}
