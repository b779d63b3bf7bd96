package io.baton.simulation.node;

import io.baton.agent.internal.protocol.extension.ExtensionRequest;
import io.baton.coordinator.service.extension.ExtensionVoter;
import io.baton.coordinator.service.extension.Extensions;
import io.baton.coordinator.service.extension.MajorityPoll;
import io.baton.coordinator.service.extension.VotedExtensions;
import io.baton.coordinator.service.extension.VoterPort;
import io.baton.coordinator.service.extension.VoterRequest;
import io.baton.coordinator.service.extension.Voters;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.DriftingClock;
import io.baton.simulation.platform.SimProcess;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;

/**
 * Connects the production {@link ExtensionVoter} of one coordinator process to the simulated log
 * and network. Its messages are unordered, and are handled even while the core thread is blocked.
 */
final class SimVoter implements VoterPort {
  private final SimulatedCluster cluster;
  private final SimCoordinator host;
  private final SimProcess threads;
  private final ExtensionVoter voter;

  /** When the agent sent the request that is being passed on to the voters. */
  private long requestSentAt;

  SimVoter(SimulatedCluster cluster, SimCoordinator host, DriftingClock clock) {
    this.cluster = cluster;
    this.host = host;
    this.threads = host.networkThreads();
    this.voter = new ExtensionVoter(this, clock::nanos);
    voter.start(log().last());
  }

  Extensions newExtensions() {
    return new VotedExtensions(voter, line -> cluster.trace(host.id(), () -> line));
  }

  private RaftLog log() {
    return host.directory().log();
  }

  void beforeAppend(LogEntry entry) {
    if (entry.voters() != null) {
      voter.onVotersAppended(entry.index(), convert(entry.voters()));
    }
  }

  /**
   * Handles one of Raft's own entries. In Ratis, a leader's first entry repeats the configuration.
   */
  void onInternalEntryApplied(long index) {
    voter.onVotersApplied(index, convert(log().votersAt(index)));
  }

  /** Serves a request that an agent has sent at the given time. */
  void extend(ExtensionRequest request, long sentAt, Consumer<Boolean> onDecided) {
    var extension =
        new VoterRequest.Extension(
            request.clusterId(),
            request.session(),
            request.agentId(),
            request.ticket().index(),
            request.ticket().voters(),
            request.ttlMillis(),
            request.remainingMillis(),
            request.unreportedFailure(),
            null);
    cluster.recordCase(CoverageCase.ASKED_DURING_SWAP, log().voters().isJoint());
    cluster.recordCase(CoverageCase.ASKED_AFTER_RESTORE, cluster.restores().hasOldHolder());
    cluster.observer().failovers().onExtended(request.session(), sentAt);
    requestSentAt = sentAt;
    MajorityPoll.extend(voter, List.of(extension), (_, confirmed) -> onDecided.accept(confirmed));
  }

  @Override
  public String self() {
    return host.directory().isEmpty() ? "" : host.directory().voter().id();
  }

  @Override
  public Voters latest() {
    return host.directory().isEmpty() ? Voters.CHANGING : convert(log().voters());
  }

  private static Voters convert(VoterSet voters) {
    return Voters.of(
        voters.current().stream().map(Voter::id).toList(),
        voters.previous().stream().map(Voter::id).toList());
  }

  @Override
  public long flushedIndex() {
    return log().flushed(cluster.scheduler().now());
  }

  @Override
  public void send(String id, List<? extends VoterRequest> requests, Consumer<BitSet> onResponse) {
    for (VoterRequest each : requests) {
      if (each instanceof VoterRequest.Barrier barrier) {
        cluster.observer().votes().onAsked(barrier, log().votersAt(host.applied()).index());
      }
    }
    long sentAt = requestSentAt;
    for (Voter each : log().voters().all()) {
      if (each.id().equals(id)) {
        SimVoter peer = cluster.coordinators().get(each.address()).voter();
        deliver(
            peer,
            () -> {
              if (requests.get(0) instanceof VoterRequest.Extension extension) {
                cluster.observer().failovers().onExtended(extension.session(), sentAt);
              }
              BitSet agreed = peer.respond(id, requests);
              peer.deliver(this, () -> onResponse.accept(agreed));
            });
      }
    }
  }

  private BitSet respond(String recipient, List<? extends VoterRequest> requests) {
    BitSet agreed = recipient.equals(self()) ? voter.respond(requests) : new BitSet();
    if (requests.get(0) instanceof VoterRequest.Barrier) {
      cluster.trace(host.id(), () -> "consents to " + agreed + " of " + requests);
      cluster.recordCase(
          agreed.get(0) ? CoverageCase.BARRIER_CONSENTED : CoverageCase.BARRIER_REFUSED);
    }
    agreed.stream()
        .forEach(
            i -> cluster.observer().votes().onAgreed(recipient, host.applied(), requests.get(i)));
    return agreed;
  }

  private void deliver(SimVoter to, Runnable message) {
    cluster.links().deliver(host.index(), to.host.index(), to.threads, message);
  }

  @Override
  public void runOnCore(Runnable task) {
    cluster.scheduler().after(0, () -> threads.run(() -> host.runStep(task)));
  }
}
