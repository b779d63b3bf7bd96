package io.baton.coordinator.state.command;

import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.spec.FeatureLevel;

/** What the leader finds in doing its duties. */
public sealed interface LeaderCommand extends Command {
  /** Hands this command to its case of {@code handler}. */
  <R> R accept(Handler<R> handler);

  @Override
  default <R> R accept(Handlers<R> handlers) {
    return accept(handlers.duties());
  }

  /** A leader that lost most of its sessions says so before it hands leadership on (rule 10). */
  record SuspectSelf(String coordinator, long term, int lost, int renewed)
      implements LeaderCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.suspectSelf(this);
    }
  }

  /** The old TTL of a lowering has passed and can be forgotten (rule 8). */
  record Settle(String group, long specRevision) implements LeaderCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.settle(this);
    }
  }

  /**
   * The session was silent for the group's TTL; void if it renewed since, or the spec changed (rule
   * 7).
   *
   * @param silentMillis how long, by the leader's lease clock, for people; 0: not said
   */
  record Expire(
      long session, String group, long renewalNumber, long specRevision, long silentMillis)
      implements LeaderCommand {

    /** The same verdict, whenever it is given. */
    public Expire timeless() {
      return new Expire(session, group, renewalNumber, specRevision, 0);
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.expire(this);
    }
  }

  /** A session without memberships and leases was silent for the cluster's default TTL. */
  record ExpireSession(long session, long renewalNumber) implements LeaderCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.expireSession(this);
    }
  }

  /** A new incarnation takes a silent session's place; void if it renewed since (rule 18). */
  record Takeover(long session, long renewalNumber) implements LeaderCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.takeover(this);
    }
  }

  /** A revoked lease's holder did not say that it stopped within the TTL (rule 16). */
  record ForceFree(String group, int slot, long epoch, long revokedRevision, long specRevision)
      implements LeaderCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.forceFree(this);
    }
  }

  /**
   * The session's connection broke, and it did not return within the group's grace; void if it
   * renewed since, or the spec changed (rule 19).
   *
   * @param silentMillis how long nothing was heard from it, by the leader's lease clock, for
   *     people; 0: not said
   */
  record Disconnected(
      long session, String group, long renewalNumber, long specRevision, long silentMillis)
      implements LeaderCommand {

    /** The same verdict, whenever it is given. */
    public Disconnected timeless() {
      return new Disconnected(session, group, renewalNumber, specRevision, 0);
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.disconnected(this);
    }
  }

  /** The time of a wait has passed; void if it is another one by now. */
  record WaitOver(String group, PendingDelay.Kind kind, long number, long revision)
      implements LeaderCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.waitOver(this);
    }
  }

  /** The oldest page of a chronicle is too old; void if it is another one by now. */
  record Forget(String group, long pageRevision) implements LeaderCommand {
    @Override
    public int neededLevel() {
      return FeatureLevel.SECOND;
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.forget(this);
    }
  }

  /**
   * The holder has not released its lease within {@code demote-deadline}. Rejected if that release
   * is over, or if the spec, and so possibly the deadline, has changed.
   */
  record ReleaseOverdue(String group, int slot, long waitRevision, long specRevision)
      implements LeaderCommand {
    @Override
    public int neededLevel() {
      return FeatureLevel.THIRD;
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.releaseOverdue(this);
    }
  }

  /** One method a command, so that javac finds the forgotten one. */
  interface Handler<R> {
    R suspectSelf(SuspectSelf command);

    R settle(Settle command);

    R expire(Expire command);

    R expireSession(ExpireSession command);

    R takeover(Takeover command);

    R forceFree(ForceFree command);

    R disconnected(Disconnected command);

    R waitOver(WaitOver command);

    R forget(Forget command);

    R releaseOverdue(ReleaseOverdue command);
  }
}
