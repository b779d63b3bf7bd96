package io.baton.coordinator.raft;

import io.baton.coordinator.raft.digest.DigestPeers;
import io.baton.coordinator.raft.digest.StateDigest;
import io.baton.coordinator.service.StateVerdict;
import io.baton.internal.v1.DigestReport;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.ratis.server.RaftConfiguration;

/** Connects the state comparison to Ratis and to the peer service. The log must be started. */
public record PeerDigests(RatisLog log, PeerClients peers) implements DigestPeers {
  @Override
  public String self() {
    return log.division().getId().toString();
  }

  @Override
  public Electorate electorate() {
    RaftConfiguration configuration = log.division().getRaftConf();
    if (!configuration.getPreviousPeers().isEmpty()) {
      return Electorate.NONE;
    }
    return new Electorate(
        log.division().getMemberId().getGroupId().getUuid().toString(),
        configuration.getCurrentPeers().stream()
            .map(peer -> peer.getId().toString())
            .collect(Collectors.toSet()));
  }

  @Override
  public long appliedIndex() {
    return log.division().getInfo().getLastAppliedIndex();
  }

  @Override
  public Optional<Report> exchange(String voter, Report own) {
    String name = VoterId.parse(voter).name();
    return RaftPeers.find(log.voters(), name)
        .flatMap(peer -> peers.at(name, peer.getClientAddress()).exchangeDigests(encode(own)))
        .map(PeerDigests::decode);
  }

  @Override
  public void publish(Map<String, StateVerdict> verdicts) {
    Map<String, StateVerdict> byName = new HashMap<>();
    verdicts.forEach((voter, verdict) -> byName.put(VoterId.parse(voter).name(), verdict));
    log.setStateVerdicts(byName);
  }

  static DigestReport encode(Report report) {
    DigestReport.Builder encoded =
        DigestReport.newBuilder()
            .setGroup(report.electorate().group())
            .addAllVoters(report.electorate().voters())
            .setVoter(report.voter());
    for (StateDigest digest : report.digests()) {
      encoded.addDigests(
          DigestReport.Digest.newBuilder()
              .setIndex(digest.index())
              .setLevel(digest.level())
              .setVersion(digest.version())
              .setHash(digest.hash()));
    }
    return encoded.build();
  }

  static Report decode(DigestReport report) {
    return new Report(
        new Electorate(report.getGroup(), Set.copyOf(report.getVotersList())),
        report.getVoter(),
        report.getDigestsList().stream()
            .map(d -> new StateDigest(d.getIndex(), d.getLevel(), d.getVersion(), d.getHash()))
            .toList());
  }
}
