package io.baton.coordinator.state.search;

import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.search.AcknowledgedWrites.Move;
import io.baton.coordinator.state.search.ReplicationModel.Phase;
import io.baton.coordinator.state.search.ReplicationSetup.Fault;
import java.util.List;
import java.util.stream.Collectors;

/** What the holder of a {@link ReplicationModel} does, and what an operator asks of it. */
final class HolderSteps {
  private final ReplicationModel model;
  private final DataCopy holder;

  HolderSteps(ReplicationModel model) {
    this.model = model;
    this.holder = model.holder();
  }

  void offer() {
    Lease lease = model.group().lease(0);
    if (lease.isLeaving()) {
      model.offer(holder.id, "stops cleanly", this::stop);
    } else if (model.phase == Phase.GRANTED && model.setup.detaches()) {
      model.offer(holder.id, "detaches", this::detach);
    } else if (!model.isPromoted()) {
      model.offer(holder.id, "is promoted", this::promote);
    } else if (model.phase == Phase.PROMOTED) {
      model.offer(holder.id, "has started", this::start);
    } else {
      offerCommands();
    }
    if (lease.pendingRelease() != null) {
      model.offer(holder.id, "is killed at demote-deadline", this::kill);
    }
    if (lease.pendingRelease() != null && lease.pendingRelease().isRequest()) {
      model.offerCommand(
          "abort-handover g", () -> {}, () -> model.send("releasing " + holder.agent + " g"));
    }
    if (model.isPromoted() && model.writes.count() < model.bounds.work() && canAcknowledge()) {
      model.offer(holder.id, "acknowledges a write", this::write);
    }
    if (model.setup.faults().contains(Fault.SERVICE_CRASH)) {
      model.offerFault(holder.id, "has its service crash and restart", this::failService);
    }
    for (DataCopy standby : inSync()) {
      if (!standby.joined
          && model.phase == Phase.ACTIVE
          && inSync().size() > model.setup.minInSync()) {
        model.offer(standby.id, "leaves the in-sync set", () -> setInSync(standby, false));
      }
    }
  }

  private void offerCommands() {
    String next = Model.MEMBERS.get((Model.MEMBERS.indexOf(holder.id) + 1) % Model.MEMBERS.size());
    model.offerCommand("switchover g to=" + next, () -> model.writes.begin(Move.SWITCHOVER));
    model.offerCommand("revoke g", () -> model.writes.begin(Move.REVOKE));
    model.offerDrain(holder);
    model.offerCommand("update g failback=preferred priority.b=10", () -> model.failsBack = true);
  }

  void detach() {
    model.phase = Phase.DETACHED;
    holder.detachedEpoch = model.epoch;
    model.report(holder, "");
  }

  /** A new primary keeps the standbys of the inherited set only if it needs them. */
  void promote() {
    model.phase = Phase.PROMOTED;
    holder.sourceEpoch = model.epoch;
    holder.unconfirmed = false;
    model.report(holder, "");
    if (model.setup.isSynchronous()) {
      model.nodes.forEach(each -> each.inSync &= model.setup.minInSync() > 1);
      setInSync(holder, true);
    }
  }

  void start() {
    model.phase = Phase.ACTIVE;
    model.startsLeft--;
    model.writes.onStarted(holder, model.nodes);
    model.require("started " + holder.agent + " g");
  }

  private List<DataCopy> inSync() {
    return model.nodes.stream().filter(copy -> copy.inSync).toList();
  }

  private boolean canAcknowledge() {
    return !model.setup.isSynchronous()
        || (inSync().size() >= model.setup.minInSync()
            && inSync().stream()
                .allMatch(copy ->
                    copy.joined && copy.sourceEpoch == model.epoch && copy.log == holder.log));
  }

  /** The primary and its synchronous standbys report each write at once. */
  void write() {
    int write = model.writes.add(holder);
    for (DataCopy each : model.nodes) {
      if (each == holder || each.inSync) {
        each.log |= write;
        model.report(each, "");
      }
    }
  }

  void setInSync(DataCopy copy, boolean inSync) {
    copy.inSync = inSync;
    String members = inSync().stream().map(each -> each.id).collect(Collectors.joining(","));
    int confirmed = inSync().stream().mapToInt(each -> DataCopy.size(each.log)).min().orElseThrow();
    model.require("in-sync " + holder.agent + " g " + members + " offset=" + confirmed);
  }

  private void stop() {
    if (model.isPromoted()) {
      model.report(holder, " final=1");
      model.flushing = true;
    }
    model.vacate();
    model.require("stopped " + holder.agent + " g");
  }

  private void kill() {
    model.require("overdue g");
    model.vacate();
    model.require("stopped " + holder.agent + " g forced=killed");
  }

  private void failService() {
    model.writes.onFailed(holder, true);
    model.require("lapsed " + holder.agent + " g because=SERVICE_FAILED");
    model.vacate();
    model.require("stopped " + holder.agent + " g forced=crashed");
  }
}
