package io.baton.coordinator.state.search;

import io.baton.coordinator.state.search.AcknowledgedWrites.Move;
import io.baton.coordinator.state.search.ReplicationModel.Phase;
import io.baton.coordinator.state.search.ReplicationSetup.Fault;

/**
 * How one copy of a {@link ReplicationModel} replicates, reports and fails. A replica reports when
 * it is asked, and when it detaches or follows, so its record is often outdated.
 */
final class CopySteps {
  private final ReplicationModel model;
  private final DataCopy copy;
  private final DataCopy holder;

  CopySteps(ReplicationModel model, DataCopy copy) {
    this.model = model;
    this.copy = copy;
    this.holder = model.holder();
  }

  void offer() {
    if (!copy.joined) {
      offer("returns", () -> model.join(copy));
      return;
    }
    offerFaults();
    if (model.phase == Phase.FREE) {
      offerVacancySteps();
    } else if (copy != holder
        && (model.phase == Phase.ACTIVE || (model.setup.detaches() && model.isPromoted()))) {
      offerReplicaSteps();
    }
  }

  private void offer(String text, Runnable action) {
    model.offer(copy.id, text, action);
  }

  private void offerReplicaSteps() {
    if (copy.sourceEpoch != model.epoch) {
      offer("follows the primary", () -> follow(true));
      if (model.setup.afterFailover()) {
        offer("follows the primary, but the call does not return", () -> follow(false));
      }
      return;
    }
    if (copy.unconfirmed) {
      offer("confirms that it follows", this::confirm);
    }
    if (copy.log != holder.log) {
      offer("receives a write", () -> copy.receiveFrom(holder));
    } else if (model.setup.isSynchronous() && !copy.inSync && !copy.unconfirmed) {
      offer("enters the in-sync set", this::admit);
    }
  }

  private void offerVacancySteps() {
    if (copy.owesPosition) {
      offer("reports its position", () -> model.report(copy, ""));
    }
    if (model.flushing && copy.sourceEpoch == model.epoch && copy.log != holder.log) {
      offer(
          "receives a write, and reports it",
          () -> {
            copy.receiveFrom(holder);
            model.report(copy, "");
          });
    }
    if (!copy.owesPosition && model.writes.move() != Move.FAILOVER) {
      model.offerCommand("failover g to=" + copy.id, () -> model.writes.begin(Move.FAILOVER));
    }
  }

  private void offerFaults() {
    boolean holds = model.phase != Phase.FREE && copy == holder;
    if (model.setup.faults().contains(holds ? Fault.HOLDER_DOWN : Fault.OTHER_DOWN)) {
      model.offerFault(copy.id, "is down for one TTL", () -> model.expire(copy));
    }
    if (copy.log != 0 && model.setup.faults().contains(Fault.EMPTY_DISK)) {
      model.offerFault(copy.id, "restarts with an empty disk", this::restartEmpty);
    }
    if (copy.log != 0
        && model.setup.isSynchronous()
        && model.setup.faults().contains(Fault.DISK_SNAPSHOT)) {
      model.offerFault(copy.id, "restarts from a disk snapshot", this::restartRolledBack);
    }
  }

  /** Detaches if the service can, and discards the writes that the primary lacks. */
  private void follow(boolean succeeds) {
    if (model.setup.detaches()) {
      copy.detachedEpoch = model.epoch;
    }
    model.report(copy, " next-source=" + model.epoch);
    copy.log &= holder.log;
    copy.sourceEpoch = model.epoch;
    copy.unconfirmed = true;
    if (succeeds) {
      confirm();
    }
  }

  private void confirm() {
    copy.unconfirmed = false;
    model.report(copy, "");
  }

  private void admit() {
    model.report(copy, "");
    new HolderSteps(model).setInSync(copy, true);
    copy.rolledBack = false;
  }

  private void restartEmpty() {
    model.expire(copy);
    copy.log = 0;
    copy.disk++;
    copy.sourceEpoch = 0;
    copy.detachedEpoch = 0;
    copy.unconfirmed = false;
    copy.inSync = false;
    model.join(copy);
  }

  /** The snapshot lacks the last write, and has the same data ID. */
  private void restartRolledBack() {
    model.expire(copy);
    copy.log &= ~Integer.highestOneBit(copy.log);
    copy.rolledBack = true;
    copy.detachedEpoch = 0;
    model.join(copy);
    copy.inSync &= model.group().replication().inSync().contains(copy.id);
  }
}
