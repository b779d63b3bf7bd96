package io.baton.simulation.tracking;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Peer;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.Preference;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks who is in each group, and which members may be given a lease. Hosts and zones are those of
 * the simulated machines. Drains come from the history, which {@link CausesAreTrue} compares with
 * the operators' commands.
 */
public final class Roster {
  private static final Set<ChangeCause> HOLDER_IS_PASSIVE =
      EnumSet.of(ChangeCause.STOPPED, ChangeCause.PROVEN_DEAD, ChangeCause.CRASHED);

  private final SimulatedCluster cluster;
  private final OperatorCommands commands;
  private final Map<String, GroupSpec> specs = new HashMap<>();
  private final Map<String, Membership> members = new HashMap<>();
  private final Map<Long, String> obstacles = new HashMap<>();
  private final Set<String> drainedMembers = new HashSet<>();
  private final Set<String> drainedHosts = new HashSet<>();
  private final Set<String> drainedZones = new HashSet<>();

  /**
   * The peers on which each group's last active member relies, unless it is known to be passive.
   */
  private final Map<String, Peers> peers = new HashMap<>();

  private record Membership(long joinRevision, String readiness) {}

  private record Peers(long epoch, long revision, List<String> members) {}

  public Roster(SimulatedCluster cluster, OperatorCommands commands) {
    this.cluster = cluster;
    this.commands = commands;
  }

  /** Records a history event, given the state after its round. */
  public void onEvent(HistoryEvent event, ClusterState state) {
    String member = key(event.group(), event.member());
    String readiness = event.details().getOrDefault("readiness", "");
    switch (event.type()) {
      case GROUP_CREATED, GROUP_CHANGED ->
          specs.compute(event.group(), (group, old) -> commands.specOf(event));

      case MEMBER_JOINED -> members.put(member, new Membership(event.revision(), readiness));
      case READINESS_CHANGED ->
          members.computeIfPresent(
              member, (id, old) -> new Membership(old.joinRevision, readiness));
      case OBSTACLE_CHANGED ->
          obstacles.put(
              joinRevision(event.group(), event.member()),
              event.details().getOrDefault("obstacle", ""));
      case MEMBER_GONE -> members.remove(member);
      case MEMBER_DRAINED -> drainedMembers.add(member);
      case MEMBER_UNDRAINED -> drainedMembers.remove(member);
      case HOST_DRAINED -> drainedHosts.add(event.details().getOrDefault("host", ""));
      case HOST_UNDRAINED -> drainedHosts.remove(event.details().getOrDefault("host", ""));
      case ZONE_DRAINED -> drainedZones.add(event.details().getOrDefault("zone", ""));
      case ZONE_UNDRAINED -> drainedZones.remove(event.details().getOrDefault("zone", ""));
      case GROUP_REMOVED ->
          drainedMembers.removeIf(each -> each.startsWith(key(event.group(), "")));
      case PEERS_ACKNOWLEDGED, LEASE_RESUMED ->
          onPeersAcknowledged(event, state.agreement(event.group()));
      case AGREEMENT_ENDED -> peers.remove(event.group());
      case LEASE_STARTED ->
          peers.computeIfPresent(
              event.group(), (group, list) -> list.epoch < event.epoch() ? null : list);
      case LEASE_ENDED -> {
        if (HOLDER_IS_PASSIVE.contains(event.cause())) {
          peers.computeIfPresent(
              event.group(), (group, list) -> list.epoch == event.epoch() ? null : list);
        }
      }
      default -> {}
    }
  }

  /** Starts again from the backup, which has lost the later commands. */
  public void onRestored(ClusterState state) {
    members.clear();
    drainedMembers.clear();
    drainedHosts.clear();
    drainedZones.clear();
    drainedHosts.addAll(state.hostDrains().keySet());
    drainedZones.addAll(state.zoneDrains().keySet());
    state
        .groups()
        .forEach((name, group) -> {
          specs.put(name, group.info().spec());
          if (state.agreement(name) != null) {
            peers.put(name, new Peers(0, 0, List.of()));
          }
          group
              .info()
              .operating()
              .drained()
              .keySet()
              .forEach(id -> drainedMembers.add(key(name, id)));
        });
  }

  private void onPeersAcknowledged(HistoryEvent event, @Nullable PeerAgreement agreement) {
    List<Peer> listed =
        agreement == null || agreement.epoch() != event.epoch()
            ? List.of()
            : agreement.acknowledged().peers();
    long offered = agreement == null ? 0 : agreement.acknowledged().revision();
    peers.put(
        event.group(),
        new Peers(event.epoch(), offered, listed.stream().map(Peer::member).toList()));
  }

  /** Returns the spec that an operator has last set, even if its round goes on to replace it. */
  public GroupSpec spec(String group) {
    return specs.getOrDefault(group, GroupSpec.DEFAULT);
  }

  /** Returns the revision at which the member joined, or 0 if it is absent. */
  public long joinRevision(String group, String member) {
    Membership membership = members.get(key(group, member));
    return membership == null ? 0 : membership.joinRevision;
  }

  /** Returns whether the member is present, and has last reported this readiness. */
  public boolean is(MemberReadiness readiness, String group, String member) {
    Membership membership = members.get(key(group, member));
    return membership != null && membership.readiness.equals(readiness.name());
  }

  /** Returns whether an operator has drained the member, its host or its zone. */
  public boolean isDrained(String group, String member) {
    SimAgent agent = cluster.agent(member);
    return drainedMembers.contains(key(group, member))
        || drainedHosts.contains(agent.host())
        || drainedZones.contains(agent.zone());
  }

  /** Returns whether nothing but its data or its zone can keep the member from a free slot. */
  public boolean isEligible(String group, String member) {
    return is(MemberReadiness.READY, group, member)
        && !isDrained(group, member)
        && !hasNegativePriority(spec(group), member)
        && isAllowedByPeers(group, member);
  }

  public boolean isAllowedByPeers(String group, String member) {
    Peers list = peers.get(group);
    return list == null
        || (list.members.contains(member) && joinRevision(group, member) < list.revision);
  }

  /** Returns whether the member has not reported that its program ignores the role. */
  public boolean wantsRole(String group, String member) {
    return !"ROLE_NOT_REQUESTED".equals(obstacles.get(joinRevision(group, member)));
  }

  public static boolean hasNegativePriority(GroupSpec spec, String member) {
    Preference.MemberPreference own = spec.preference().members().get(member);
    return own != null && own.priority() < 0;
  }

  private static String key(String group, String member) {
    return group + "/" + member;
  }
}
