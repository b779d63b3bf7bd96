package io.baton.coordinator.raft.digest;

import io.baton.coordinator.raft.digest.DigestPeers.Electorate;
import io.baton.coordinator.raft.digest.DigestPeers.Report;
import io.baton.coordinator.service.StateVerdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the other voters' digests, and keeps a verdict on each voter. One thread calls {@link
 * #compare}, and any thread may call {@link #respond}.
 */
final class DigestExchange {
  private static final Logger LOG = LoggerFactory.getLogger(DigestExchange.class);

  private final DigestPeers peers;
  private final Supplier<List<StateDigest>> ownDigests;
  private final Map<String, List<StateDigest>> known = new ConcurrentHashMap<>();

  /** A verdict outlasts its digests, so that the status still shows why a voter has stopped. */
  private final Map<String, StateVerdict> verdicts = new HashMap<>();

  private Electorate electorate = Electorate.NONE;

  DigestExchange(DigestPeers peers, Supplier<List<StateDigest>> ownDigests) {
    this.peers = peers;
    this.ownDigests = ownDigests;
  }

  /** Returns this coordinator's report, and keeps the caller's, who may be about to stop. */
  Report respond(Report caller) {
    Report own = ownReport();
    if (caller.electorate().equals(own.electorate())
        && own.electorate().voters().contains(caller.voter())) {
      known.put(caller.voter(), caller.digests());
    }
    return own;
  }

  /**
   * Updates the verdicts, and returns this coordinator's digest if a majority contradicts it. Only
   * the responses of this call count for that, so the majority is running and can carry on alone.
   */
  Optional<StateDigest> compare() {
    Report own = ownReport();
    if (!own.electorate().equals(electorate)) {
      electorate = own.electorate();
      verdicts.clear();
    }
    known.put(own.voter(), own.digests());
    known.keySet().retainAll(electorate.voters());
    if (!needsPoll(own)) {
      updateVerdicts(own.digests().isEmpty() ? Map.of() : Map.copyOf(known));
      return Optional.empty();
    }
    Map<String, List<StateDigest>> responses = poll(own);
    known.putAll(responses);
    updateVerdicts(responses);
    return new DigestTally(electorate.voters().size(), responses)
        .verdictOn(own.voter())
        .filter(verdict -> verdict.kind() == StateVerdict.Kind.DIVERGED)
        .flatMap(
            verdict ->
                own.digests().stream().filter(d -> d.index() == verdict.index()).findFirst());
  }

  private Report ownReport() {
    return new Report(peers.electorate(), peers.self(), ownDigests.get());
  }

  /** Returns whether a voter has yet to confirm the newest digest. An idle cluster stays quiet. */
  private boolean needsPoll(Report own) {
    return electorate.voters().contains(own.voter())
        && !own.digests().isEmpty()
        && !electorate.voters().stream()
            .allMatch(voter -> known.getOrDefault(voter, List.of()).contains(own.digests().get(0)));
  }

  private Map<String, List<StateDigest>> poll(Report own) {
    Map<String, List<StateDigest>> responses = new HashMap<>(Map.of(own.voter(), own.digests()));
    for (String voter : electorate.voters()) {
      if (!voter.equals(own.voter())) {
        peers
            .exchange(voter, own)
            .filter(
                report -> report.electorate().equals(electorate) && report.voter().equals(voter))
            .ifPresent(report -> responses.put(voter, report.digests()));
      }
    }
    return responses;
  }

  /**
   * Judges each voter by the digests of the running ones, as that voter does itself. A diverged
   * voter keeps its verdict until it responds again.
   */
  private void updateVerdicts(Map<String, List<StateDigest>> running) {
    for (String voter : electorate.voters()) {
      if (running.containsKey(voter) || kindOf(voter) != StateVerdict.Kind.DIVERGED) {
        Map<String, List<StateDigest>> digests = new HashMap<>(running);
        digests.putIfAbsent(voter, known.getOrDefault(voter, List.of()));
        new DigestTally(electorate.voters().size(), digests)
            .verdictOn(voter)
            .ifPresent(verdict -> update(voter, verdict));
      }
    }
    peers.publish(verdicts);
  }

  private StateVerdict.Kind kindOf(String voter) {
    StateVerdict verdict = verdicts.get(voter);
    return verdict == null ? StateVerdict.Kind.MATCHES : verdict.kind();
  }

  private void update(String voter, StateVerdict verdict) {
    if (verdict.kind() != kindOf(voter)) {
      LOG.warn(
          "the comparison of the coordinators' states has a new result: coordinator={} result={} index={}",
          voter,
          verdict.kind(),
          verdict.index());
    }
    verdicts.put(voter, verdict);
  }
}
