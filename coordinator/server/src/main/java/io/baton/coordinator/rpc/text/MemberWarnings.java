package io.baton.coordinator.rpc.text;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.policy.FloatingIpRules;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.coordinator.state.replica.ReplicatedData;
import io.baton.coordinator.state.spec.CrossZoneFailover;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.OnDemoteDeadline;
import io.baton.coordinator.state.spec.Preference;
import io.baton.coordinator.state.spec.ReplicationMode;
import io.baton.coordinator.state.spec.SpreadPolicy;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns about settings that a group's present members cannot satisfy. Takes time linear in the
 * number of members, and each warning has a bounded length. Pure.
 */
final class MemberWarnings {
  private static final int MAX_NAMED = 3;

  private final ClusterState state;
  private final Group group;
  private final GroupSpec spec;

  private MemberWarnings(ClusterState state, Group group, GroupSpec spec) {
    this.state = state;
    this.group = group;
    this.spec = spec;
  }

  /**
   * Returns the warnings that would apply if the named group had this spec. A group without members
   * has none.
   */
  static List<String> of(ClusterState state, String name, GroupSpec spec) {
    Group group = state.group(name);
    if (group == null || group.members().isEmpty()) {
      return List.of();
    }
    MemberWarnings check = new MemberWarnings(state, group, spec);
    return Stream.of(
            check.zones(),
            check.crossZoneFailover(),
            check.spread(),
            check.maxLag(),
            check.replication(),
            check.detaching(),
            check.preferences(),
            check.priorities(),
            check.peers(),
            check.floatingIps(),
            check.releases())
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<String> zones() {
    Set<String> empty = new LinkedHashSet<>(spec.preference().zones());
    members().forEach(member -> empty.remove(member.site().zone()));
    if (empty.size() < spec.preference().zones().size()) {
      // The list has an effect, and a zone whose members have failed is not a mistake in it.
      group.formerMembers().forEach(member -> empty.remove(member.site().zone()));
    }
    return warn(
        !empty.isEmpty(),
        () ->
            "zones: no present member is in "
                + names(empty)
                + "; set the members' zones, or correct the list");
  }

  private Optional<String> crossZoneFailover() {
    if (CrossZoneFailover.of(spec) != CrossZoneFailover.MANUAL) {
      return Optional.empty();
    }
    List<String> without = ids(member -> member.site().zone().isEmpty());
    return warn(
        !without.isEmpty(),
        () ->
            "cross-zone-failover: no slot moves automatically to or from members without a zone: "
                + names(without)
                + "; set their zones");
  }

  private Optional<String> spread() {
    SpreadPolicy spread = SpreadPolicy.of(spec);
    return warn(
        spread != SpreadPolicy.NONE
            && members().allMatch(member -> spread.failureDomainOf(member).isEmpty()),
        () ->
            "spread has no effect: no present member reports its "
                + spread.name().toLowerCase(Locale.ROOT));
  }

  private Optional<String> maxLag() {
    return warn(
        spec.preference().maxLag() != Preference.ANY_LAG
            && ReplicationMode.of(spec) == ReplicationMode.NONE
            && members().noneMatch(this::hasPosition),
        () -> "max-lag has no effect: no present member reports a position");
  }

  private boolean hasPosition(Member member) {
    Session session = state.session(member.session());
    return session != null && session.progress(member.group()).position() != 0;
  }

  private Optional<String> replication() {
    ReplicatedData data = group.replication();
    if (data == null || ReplicationMode.of(spec) == ReplicationMode.NONE) {
      return Optional.empty();
    }
    List<String> silent =
        ids(member ->
            member.readiness() == MemberReadiness.READY && !data.replica(member.id()).hasData());
    return warn(
        !silent.isEmpty(),
        () ->
            "replication excludes members that report no copy of the data: "
                + names(silent)
                + "; run them with a recipe or a ReplicatedService");
  }

  /** Only a comparison of two replicas depends on whose writes an offset stands for. */
  private Optional<String> detaching() {
    ReplicatedData data = group.replication();
    if (data == null
        || data.replicas().size() < 2
        || ReplicationMode.of(spec) != ReplicationMode.ASYNCHRONOUS) {
      return Optional.empty();
    }
    List<String> unable =
        ids(member -> {
          ReplicaReport report = data.replica(member.id()).reportOf(member);
          return report.hasData() && !report.details().detaches();
        });
    return warn(
        !unable.isEmpty(),
        () ->
            "a failover soon after another can discard the later primary's writes, because these members cannot detach: "
                + names(unable)
                + "; add the operation detach to their service, or use synchronous replication");
  }

  /**
   * Warns if no preferred member is known to the group. A preferred member that has failed still
   * counts as known, because it is expected to return.
   */
  private Optional<String> preferences() {
    Set<String> named = spec.preference().members().keySet();
    return warn(
        !named.isEmpty()
            && Stream.concat(members(), group.formerMembers().stream())
                .map(Member::id)
                .noneMatch(named::contains),
        () -> "members has no effect: the group has no member named " + names(named));
  }

  private Optional<String> priorities() {
    return warn(
        members().allMatch(member -> spec.preference().priority(member) < 0),
        () -> "no present member can become active: each has a priority below 0");
  }

  private Optional<String> floatingIps() {
    Member first = members().findFirst().orElseThrow();
    List<String> others =
        ids(member -> !FloatingIpRules.addresses(member).equals(FloatingIpRules.addresses(first)));
    return warn(
        !others.isEmpty(),
        () ->
            "the members have different floating IPs: "
                + first.id()
                + " differs from "
                + names(others)
                + "; give each member the same --ip");
  }

  private Optional<String> peers() {
    if (spec.failover().onCoordinatorLoss() != FailoverPolicy.CoordinatorLoss.HOLD_IF_PEERS_AGREE) {
      return Optional.empty();
    }
    List<String> without = ids(member -> member.site().peerAddress().isEmpty());
    return warn(
        !without.isEmpty(),
        () ->
            "hold-if-peers-agree does not cover members without a peer address: " + names(without));
  }

  /**
   * Warns if the graceful release settings cannot take effect. The default demote-deadline also
   * exceeds the default TTL, but causes no warning because the user did not choose it.
   */
  private Optional<String> releases() {
    boolean aborts = OnDemoteDeadline.of(spec) == OnDemoteDeadline.ABORT;
    boolean waits =
        spec.demoteMillis() > spec.ttlMillis()
            && spec.demoteMillis() != GroupSpec.DEFAULT.demoteMillis();
    if (!aborts && !waits) {
      return Optional.empty();
    }
    List<String> unable = ids(member -> !member.handlesReleaseRequests());
    return warn(
        !unable.isEmpty(),
        () ->
            (aborts ? "on-demote-deadline: abort" : "a demote-deadline above the TTL")
                + " does not apply to members whose agents handle no release requests, so they must"
                + " stop within the TTL: "
                + names(unable));
  }

  private Stream<Member> members() {
    return group.members().values().stream();
  }

  private List<String> ids(Predicate<Member> which) {
    return members().filter(which).map(Member::id).toList();
  }

  private static Optional<String> warn(boolean applies, Supplier<String> text) {
    return applies ? Optional.of(text.get()) : Optional.empty();
  }

  private static String names(Collection<String> all) {
    String first = all.stream().limit(MAX_NAMED).collect(Collectors.joining(", "));
    return all.size() <= MAX_NAMED ? first : first + " and " + (all.size() - MAX_NAMED) + " more";
  }
}
