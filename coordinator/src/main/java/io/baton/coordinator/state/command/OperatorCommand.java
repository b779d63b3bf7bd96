package io.baton.coordinator.state.command;

import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.spec.FeatureLevel;

/** What operators order. */
public sealed interface OperatorCommand extends Command {
  /** Hands this command to its case of {@code handler}. */
  <R> R accept(Handler<R> handler);

  @Override
  default <R> R accept(Handlers<R> handlers) {
    return accept(handlers.operators());
  }

  /**
   * Moves a lease between two healthy members; empty {@code from}: whoever holds it; empty {@code
   * to}: the best.
   *
   * @param waitMillis how long to wait for {@code to} to become a candidate; 0: it has to be one
   *     now
   * @param force revoke the lease instead of requesting a release; since feature level 3
   */
  record Switchover(String group, int slot, String from, String to, long waitMillis, boolean force)
      implements OperatorCommand {
    /**
     * A switchover that waits for the holder if the cluster and the holder's agent support that.
     */
    public Switchover(String group, int slot, String from, String to, long waitMillis) {
      this(group, slot, from, to, waitMillis, false);
    }

    @Override
    public int neededLevel() {
      return force ? FeatureLevel.THIRD : FeatureLevel.FIRST;
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.switchover(this);
    }
  }

  /**
   * Grants a slot that waits for an operator, or whose holder is unhealthy; {@code to} as above.
   *
   * @param holderIsDead the operator vouches that who may still be at work by its peers' word has
   *     ended ({@link PeerAgreement})
   */
  record Failover(String group, int slot, String to, boolean holderIsDead)
      implements OperatorCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.failover(this);
    }
  }

  /** Takes a lease away, whoever is there to have it; {@code from} as above. */
  record Revoke(String group, int slot, String from) implements OperatorCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.revoke(this);
    }
  }

  /** A member gives up its leases and gets none until it is undrained. */
  record DrainMember(String group, String member, boolean drained) implements OperatorCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.drainMember(this);
    }
  }

  /** The same for all members of a host, one after the other. */
  record DrainHost(String host, boolean drained) implements OperatorCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.drainHost(this);
    }
  }

  /**
   * Nothing is moved by itself until it is resumed.
   *
   * @param group empty: all groups
   * @param millis after which it resumes by itself; 0: never
   */
  record Pause(String group, long millis) implements OperatorCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.pause(this);
    }
  }

  /** Ends a pause of that group, or that of the cluster (empty). */
  record Resume(String group) implements OperatorCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.resume(this);
    }
  }

  /** An operator has seen why the group used up its flap budget: it may go on. */
  record Acknowledge(String group) implements OperatorCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.acknowledge(this);
    }
  }

  /** Stops waiting for the selected holders to release their leases, and revokes those leases. */
  record ForceHandover(HandoverSelector selector) implements OperatorCommand {
    @Override
    public int neededLevel() {
      return FeatureLevel.THIRD;
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.forceHandover(this);
    }
  }

  /** Withdraws the release requests of the selected leases. */
  record AbortHandover(HandoverSelector selector) implements OperatorCommand {
    @Override
    public int neededLevel() {
      return FeatureLevel.THIRD;
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.abortHandover(this);
    }
  }

  /** One method a command, so that javac finds the forgotten one. */
  interface Handler<R> {
    R switchover(Switchover command);

    R failover(Failover command);

    R revoke(Revoke command);

    R drainMember(DrainMember command);

    R drainHost(DrainHost command);

    R pause(Pause command);

    R resume(Resume command);

    R acknowledge(Acknowledge command);

    R forceHandover(ForceHandover command);

    R abortHandover(AbortHandover command);
  }
}
