package io.baton.coordinator.rpc.auth;

import io.baton.coordinator.state.model.Peer;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.proto.v1.PeerCheck;
import io.baton.proto.v1.SurvivalGap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The results of the holders' probes of their peers, according to their keepalives. An agent sends
 * a result when it changes, and on each new stream. Owned by the core thread.
 */
public final class PeerReports {
  private static final int SPARE_REPORTS = 64;
  private static final int MAX_DETAIL_LENGTH = 200;

  private record Report(long session, long peersRevision, List<SurvivalGap> gaps) {}

  private final Map<String, Report> byGroup = new HashMap<>();

  /** Stores a result, unless it is from another session than the holder's, or for another list. */
  public void onReport(long session, PeerCheck check, Map<String, PeerAgreement> agreements) {
    PeerAgreement agreement = agreements.get(check.getGroup());
    if (agreement == null
        || agreement.session() != session
        || agreement.offered().revision() != check.getPeersRevision()) {
      return;
    }
    if (byGroup.size() >= 2 * agreements.size() + SPARE_REPORTS) {
      byGroup.keySet().retainAll(agreements.keySet());
    }
    List<SurvivalGap> gaps =
        agreement.offered().peers().stream().flatMap(peer -> gapOf(peer, check).stream()).toList();
    byGroup.put(check.getGroup(), new Report(session, check.getPeersRevision(), gaps));
  }

  /** Copies only bounded values, because the status shows them. */
  private static Optional<SurvivalGap> gapOf(Peer peer, PeerCheck check) {
    return check.getGapsList().stream()
        .filter(gap -> gap.getMember().equals(peer.member()))
        .findFirst()
        .map(gap ->
            SurvivalGap.newBuilder()
                .setCauseValue(gap.getCauseValue())
                .setMember(peer.member())
                .setAddress(peer.address())
                .setDetail(
                    gap.getDetail()
                        .substring(0, Math.min(MAX_DETAIL_LENGTH, gap.getDetail().length())))
                .build());
  }

  /** Returns the failed probes of the agreement's newest list, or empty if it has no results. */
  public Optional<List<SurvivalGap>> of(PeerAgreement agreement) {
    return Optional.ofNullable(byGroup.get(agreement.group()))
        .filter(report -> report.session() == agreement.session())
        .filter(report -> report.peersRevision() == agreement.offered().revision())
        .map(Report::gaps);
  }
}
