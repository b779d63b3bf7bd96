package io.baton.jepsen.uptime;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The voters at the end of a period, and every impairment that occurred in it. */
record Conditions(List<String> voters, Set<Impairment.Instance> impairments) {
  /** Merges consecutive periods. */
  static Conditions merge(Collection<Conditions> periods) {
    List<String> voters = List.of();
    Set<Impairment.Instance> all = new HashSet<>();
    for (Conditions period : periods) {
      voters = period.voters;
      all.addAll(period.impairments);
    }
    return new Conditions(voters, all);
  }

  boolean has(Impairment impairment, String... subjects) {
    return impairments.contains(impairment.of(subjects));
  }

  List<String> describe() {
    return impairments.stream().map(Object::toString).sorted().toList();
  }

  /** Returns everything that has the impairment. */
  Set<String> subjectsOf(Impairment impairment) {
    return impairments.stream()
        .filter(each -> each.impairment() == impairment)
        .flatMap(each -> each.subjects().stream())
        .collect(Collectors.toSet());
  }

  /**
   * Returns whether the member reaches a coordinator that reaches a running majority, without the
   * excluded hosts.
   */
  boolean reachesMajority(String member, Set<String> excluded) {
    List<String> running = voters.stream().filter(voter -> isRunning(voter, excluded)).toList();
    return isRunning(member, excluded)
        && running.stream()
            .filter(first -> !has(Impairment.CUT, member, first))
            .anyMatch(first ->
                running.stream().filter(other -> carriesVotes(first, other)).count()
                    > voters.size() / 2);
  }

  /** Returns whether the leader and a majority can commit, without the excluded hosts. */
  boolean commits(String leader, Set<String> excluded) {
    List<String> committing =
        voters.stream()
            .filter(voter -> isRunning(voter, excluded) && !has(Impairment.STALLING, voter))
            .filter(voter -> !has(Impairment.CUT, leader, voter))
            .filter(voter -> !has(Impairment.RAFT_BLOCKED, leader, voter))
            .toList();
    return committing.contains(leader) && committing.size() > voters.size() / 2;
  }

  /** Returns whether the member is ready, and reaches the leader without delay. */
  boolean isPresent(String member, String leader) {
    return isRunning(member, Set.of())
        && !has(Impairment.UNREADY, member)
        && !has(Impairment.STALLING, member)
        && !has(Impairment.CUT, member, leader);
  }

  /** Either port carries the votes. */
  private boolean carriesVotes(String one, String other) {
    return !has(Impairment.CUT, one, other)
        && !(has(Impairment.API_BLOCKED, one, other) && has(Impairment.RAFT_BLOCKED, one, other));
  }

  private boolean isRunning(String host, Set<String> excluded) {
    return !excluded.contains(host)
        && !has(Impairment.DOWN, host)
        && !has(Impairment.FROZEN, host)
        && !has(Impairment.LOSSY, host);
  }

  /** Returns whether a fault of the voters, the member or their links may delay its renewals. */
  boolean mayStall(String member) {
    return !delaysOf(member).isEmpty();
  }

  /** Returns the faults of the voters, the member and their links that may delay its requests. */
  Set<Impairment.Instance> delaysOf(String member) {
    return impairments.stream()
        .filter(each -> each.impairment().delaysRequests())
        .filter(each ->
            each.subjects().stream().allMatch(host -> host.equals(member) || voters.contains(host)))
        .collect(Collectors.toSet());
  }
}
