package io.baton.agent.internal.runtime;

import io.baton.agent.internal.dispatch.CallbackDispatcher;
import io.baton.agent.internal.port.OutagePolicyWarning;
import io.baton.agent.internal.port.PeerChecks;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.agenda.Agenda;
import io.baton.agent.internal.protocol.health.MemberStatus;
import io.baton.agent.internal.witness.LongestTtl;
import org.jspecify.annotations.Nullable;

/**
 * Does what the runtime owes a group after an input: it starts the pending call and the probes of
 * peers, and updates warnings and problems. Like the core, it visits only the groups that the input
 * has changed, and those that are due. Guarded by the engine's lock.
 */
final class GroupAgenda {
  private final Agenda<GroupEngine> agenda = new Agenda<>();
  private final LongestTtl ttl = new LongestTtl();
  private final AgentCore core;
  private final EffectDispatcher effects;
  private final @Nullable OutagePolicyWarning outagePolicy;
  private volatile boolean strandedCallSeen;

  GroupAgenda(AgentCore core, EffectDispatcher effects, boolean surviveOutages) {
    this.core = core;
    this.effects = effects;
    this.outagePolicy = surviveOutages ? new OutagePolicyWarning() : null;
  }

  void mark(GroupEngine group) {
    agenda.mark(group);
  }

  void remove(GroupEngine group) {
    agenda.remove(group);
    ttl.remove(group.name());
  }

  long longestTtlMillis() {
    return ttl.millis();
  }

  /** Attends to the groups that are marked or due. */
  void attend(long now) {
    agenda.markDue(now);
    agenda.reschedule(group -> attendTo(group, now));
  }

  long nextWake() {
    return agenda.nextWake();
  }

  /**
   * Returns whether a call may have become stranded since the last time, so that it is worth
   * searching all groups for one. Needs no lock.
   */
  boolean takeStrandedCallSeen() {
    boolean seen = strandedCallSeen;
    if (seen) {
      strandedCallSeen = false;
    }
    return seen;
  }

  /** Returns when to attend to the group again. */
  private long attendTo(GroupEngine group, long now) {
    CallbackDispatcher calls = group.runtime().calls();
    long wake = Math.min(calls.dispatch(now), probePeers(group, now));
    if (calls.strandedCall(now) != null) {
      strandedCallSeen = true;
    }
    core.assignment(group.name())
        .ifPresent(each -> ttl.put(group.name(), each.timing().ttlMillis()));
    if (outagePolicy != null) {
      core.assignment(group.name())
          .ifPresent(each -> outagePolicy.update(group.name(), each.onCoordinatorLoss()));
    }
    group.promisesLog().update(core.isOnPromises(group.name()));
    MemberStatus status = core.status(group.name());
    String problem = group.isHandingOver() ? "" : status.problem();
    return Math.min(
        wake, effects.problems().update(group.name(), problem, status.isProblemUnexpected(), now));
  }

  /** Probes the peers if the member has a peer list. Returns when to do that again. */
  private long probePeers(GroupEngine group, long now) {
    Assignment assignment = core.assignment(group.name()).orElse(null);
    if (assignment == null
        || assignment.leases().isEmpty()
        || assignment.peers().offered().peers().isEmpty()) {
      effects.peerChecks().forget(group.name());
      return Agenda.NEVER;
    }
    PeerChecks.Holder holder =
        new PeerChecks.Holder(
            core.clusterId(),
            assignment.session(),
            group.runtime().settings().member(),
            assignment.leases().get(0).epoch(),
            assignment.peers().offered());
    return effects.peerChecks().probeIfDue(group.name(), holder, now);
  }
}
