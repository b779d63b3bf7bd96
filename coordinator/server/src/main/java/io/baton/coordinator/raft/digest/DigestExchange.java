package io.baton.coordinator.raft.digest;

import io.baton.coordinator.raft.digest.DigestPeers.Electorate;
import io.baton.coordinator.raft.digest.DigestPeers.Report;
import io.baton.coordinator.service.port.StateVerdict;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the other voters' reports, and keeps a verdict on each voter. One thread calls {@link
 * #compare}, and any thread may call {@link #respond}.
 */
final class DigestExchange {
  private static final Logger LOG = LoggerFactory.getLogger(DigestExchange.class);

  private final DigestPeers peers;
  private final Supplier<Report> ownReport;
  private final BiConsumer<String, Report> onReport;
  private final Map<String, Report> known = new HashMap<>();

  /** A verdict outlasts its digests, so that the status still shows why a voter has stopped. */
  private final Map<String, StateVerdict> verdicts = new HashMap<>();

  private Electorate electorate = Electorate.NONE;

  /** The voters that did not respond to the last poll. */
  private List<String> silent = List.of();

  /**
   * Creates an exchange.
   *
   * @param onReport receives each voter's report, even one with another electorate
   */
  DigestExchange(
      DigestPeers peers, Supplier<Report> ownReport, BiConsumer<String, Report> onReport) {
    this.peers = peers;
    this.ownReport = ownReport;
    this.onReport = onReport;
  }

  /** Returns this coordinator's report, and keeps the caller's, who may be about to stop. */
  Report respond(Report caller) {
    Report own = ownReport.get();
    if (caller.electorate().equals(own.electorate())
        && own.electorate().voters().contains(caller.voter())) {
      onReport.accept(caller.voter(), caller);
      noteCaller(own, caller);
    }
    return own;
  }

  /** Publishes a difference at once, because the caller's agents may be about to connect here. */
  private synchronized void noteCaller(Report own, Report caller) {
    adopt(own);
    known.put(caller.voter(), caller);
    Map<String, Report> running = new HashMap<>(known);
    running.keySet().removeIf(voter -> silent.contains(voter) && !voter.equals(caller.voter()));
    updateVerdicts(running);
  }

  /**
   * Updates the verdicts, and returns this coordinator's if a majority contradicts it. Only the
   * responses of this call count for that, so the majority is running and can carry on alone.
   */
  Optional<StateVerdict> compare() {
    Report own = ownReport.get();
    synchronized (this) {
      adopt(own);
      if (!needsPoll(own)) {
        updateVerdicts(Map.copyOf(known));
        return Optional.empty();
      }
    }
    Map<String, Report> responses = poll(own);
    synchronized (this) {
      if (!own.electorate().equals(electorate)) {
        return Optional.empty();
      }
      known.putAll(responses);
      silent = electorate.voters().stream().filter(v -> !responses.containsKey(v)).toList();
      updateVerdicts(responses);
      return tally(responses.values()).verdictOn(own).filter(StateVerdict::isContradicted);
    }
  }

  private void adopt(Report own) {
    if (!own.electorate().equals(electorate)) {
      electorate = own.electorate();
      verdicts.clear();
    }
    known.put(own.voter(), own);
    known.keySet().retainAll(electorate.voters());
  }

  private DigestTally tally(Collection<Report> reports) {
    return new DigestTally(electorate.voters().size(), reports);
  }

  /** Returns whether a voter has yet to confirm the newest digest. An idle cluster stays quiet. */
  private boolean needsPoll(Report own) {
    return electorate.voters().contains(own.voter())
        && (own.digests().isEmpty()
            || known.size() < electorate.voters().size()
            || !known.values().stream()
                .allMatch(each -> each.digests().contains(own.digests().get(0))));
  }

  private Map<String, Report> poll(Report own) {
    Map<String, Report> responses = new HashMap<>(Map.of(own.voter(), own));
    for (String voter : own.electorate().voters()) {
      if (!voter.equals(own.voter())) {
        Optional<Report> response = peers.exchange(voter, own);
        response.ifPresent(report -> onReport.accept(voter, report));
        response
            .filter(report ->
                report.electorate().equals(own.electorate()) && report.voter().equals(voter))
            .ifPresent(report -> responses.put(voter, report));
      }
    }
    return responses;
  }

  /**
   * Judges each voter by the reports of the running ones, as that voter does itself. A contradicted
   * voter keeps its verdict until it responds again.
   */
  private void updateVerdicts(Map<String, Report> running) {
    known.forEach((voter, report) -> {
      if (running.containsKey(voter) || !hasStopped(voter)) {
        Map<String, Report> reports = new HashMap<>(running);
        reports.put(voter, report);
        tally(reports.values()).verdictOn(report).ifPresent(verdict -> update(voter, verdict));
      }
    });
    peers.publish(verdicts);
  }

  private boolean hasStopped(String voter) {
    StateVerdict verdict = verdicts.get(voter);
    return verdict != null && verdict.isContradicted();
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
