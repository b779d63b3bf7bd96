package io.baton.coordinator.rpc.query;

import io.baton.coordinator.rpc.auth.PeerReports;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.proto.v1.GapCause;
import io.baton.proto.v1.Survival;
import io.baton.proto.v1.SurvivalGap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a hold-if-peers-agree group would survive the loss of all coordinators now. The
 * state shows whether the holder may rely on its peers, and its probes show whether it can reach
 * them. Whatever is unknown counts as a gap. Runs on the core thread.
 */
public record SurvivalForecast(PeerReports reports) {
  private static final int MAX_GAPS = 4;

  /** Returns the encoded group, with its forecast if it has the setting. */
  io.baton.proto.v1.Group addTo(io.baton.proto.v1.Group wire, StateView view) {
    Group group = view.state().requireGroup(wire.getName());
    // Reading the log's status costs as much as encoding a group.
    boolean isLeader = hasSetting(group) && view.log().role() == LogStatus.RaftRole.LEADER;
    return of(view.state(), group, isLeader)
        .map(survival -> wire.toBuilder().setSurvival(survival).build())
        .orElse(wire);
  }

  private static boolean hasSetting(Group group) {
    return group.info().spec().failover().onCoordinatorLoss()
        == FailoverPolicy.CoordinatorLoss.HOLD_IF_PEERS_AGREE;
  }

  Optional<Survival> of(ClusterState state, Group group, boolean isLeader) {
    if (!hasSetting(group)) {
      return Optional.empty();
    }
    Lease lease = group.lease(0);
    Member holder = lease == null ? null : group.member(lease.member());
    List<SurvivalGap> gaps = new ArrayList<>();
    if (lease == null || holder == null || !lease.started() || lease.isRevoked()) {
      gaps.add(gap(GapCause.GAP_CAUSE_NO_HOLDER, ""));
    } else {
      gaps.addAll(setupGaps(group, holder));
      if (gaps.isEmpty()) {
        gaps.addAll(peerGaps(state.agreement(group.info().name()), lease, isLeader));
      }
    }
    return Optional.of(
        Survival.newBuilder()
            .setSurvives(gaps.isEmpty())
            .addAllGaps(gaps.subList(0, Math.min(MAX_GAPS, gaps.size())))
            .build());
  }

  /** One other member with a peer address is enough, because only peers can take over. */
  private static List<SurvivalGap> setupGaps(Group group, Member holder) {
    List<Member> others =
        group.members().values().stream().filter(each -> !each.id().equals(holder.id())).toList();
    List<SurvivalGap> gaps = new ArrayList<>();
    if (holder.site().peerAddress().isEmpty()) {
      gaps.add(gap(GapCause.GAP_CAUSE_NO_PEER_ADDRESS, holder.id()));
    }
    if (others.isEmpty()) {
      gaps.add(gap(GapCause.GAP_CAUSE_SINGLE_MEMBER, holder.id()));
    } else if (others.stream().allMatch(each -> each.site().peerAddress().isEmpty())) {
      others.forEach(each -> gaps.add(gap(GapCause.GAP_CAUSE_NO_PEER_ADDRESS, each.id())));
    }
    return gaps;
  }

  /** A former leader still has results, but they may be outdated. */
  private List<SurvivalGap> peerGaps(
      @Nullable PeerAgreement agreement, Lease lease, boolean isLeader) {
    if (agreement == null
        || !agreement.belongsTo(lease)
        || !agreement.hasAcknowledgedPeers()
        || agreement.acknowledged().revision() != agreement.offered().revision()) {
      return List.of(gap(GapCause.GAP_CAUSE_LIST_PENDING, lease.member()));
    }
    return reports
        .of(agreement)
        .filter(any -> isLeader)
        .orElse(List.of(gap(GapCause.GAP_CAUSE_NOT_PROBED, lease.member())));
  }

  private static SurvivalGap gap(GapCause cause, String member) {
    return SurvivalGap.newBuilder().setCause(cause).setMember(member).build();
  }
}
