package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What an agent says on its stream. */
public sealed interface OutboundMessage {
  /** Hands this message to its case of {@code handler}. */
  <R> R accept(Handler<R> handler);

  /**
   * The first message of every stream, never a later one.
   *
   * @param session 0: open a new one
   * @param clusterId empty until a Welcome told it
   */
  record Open(String agentId, long streamNumber, long session, String clusterId, long seenRevision)
      implements OutboundMessage {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.open(this);
    }
  }

  /**
   * Renews the session. Numbers never restart within an agent.
   *
   * @param progress by group: what is new since the last keepalive of this stream
   */
  record KeepAlive(long number, Map<String, MemberProgress> progress) implements OutboundMessage {
    public KeepAlive {
      progress = Map.copyOf(progress);
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.keepAlive(this);
    }
  }

  /**
   * Asks for a membership; {@code joinId} is echoed by the answer.
   *
   * @param stoppedEpoch all that this process had up to that epoch has stopped; 0: not said
   */
  record Join(long joinId, MemberConfig member, Readiness readiness, long stoppedEpoch)
      implements OutboundMessage {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.join(this);
    }
  }

  /** Ends a membership. */
  record Leave(String group, long joinRevision) implements OutboundMessage {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.leave(this);
    }
  }

  /**
   * What the agent says of one membership: level-triggered, whole each time, in several messages
   * where it is long.
   *
   * @param detail why it is not READY, for people; may be empty
   * @param peersRevision the list of peers that it asks; 0: none
   * @param stoppedEpoch all that this process had up to that epoch has stopped; 0: not said
   * @param returns it is closing, and comes back
   * @param releasing leases that the agent releases gracefully on its own initiative
   * @param demoting leases that are still stopping for a request that was withdrawn
   * @param forced the entries of {@code stopped} whose work did not finish by itself
   */
  record Report(
      String group,
      long joinRevision,
      Readiness readiness,
      String detail,
      List<SlotEpoch> started,
      List<Lapse> lapsed,
      List<SlotEpoch> stopped,
      long peersRevision,
      long stoppedEpoch,
      boolean returns,
      List<Lapse> releasing,
      List<SlotEpoch> demoting,
      List<ForcedStop> forced)
      implements OutboundMessage {
    public Report {
      started = List.copyOf(started);
      lapsed = List.copyOf(lapsed);
      stopped = List.copyOf(stopped);
      releasing = List.copyOf(releasing);
      demoting = List.copyOf(demoting);
      forced = List.copyOf(forced);
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.report(this);
    }
  }

  /** One grant. */
  record SlotEpoch(int slot, long epoch) {}

  /** A grant whose work was interrupted, or failed to stop cleanly. */
  record ForcedStop(int slot, long epoch, String detail) {}

  /** A grant that the agent ended by itself. */
  record Lapse(int slot, long epoch, Cause cause, String detail) {
    private static final Set<Cause> CAUSES =
        EnumSet.of(
            Cause.DEADLINE,
            Cause.PROMOTION_FAILED,
            Cause.PROMOTION_TIMEOUT,
            Cause.RESIGNED,
            Cause.CLOSING,
            Cause.LOST,
            Cause.FAILED);

    /** Whether an agent ends grants by itself for this cause, and has to say so (rule 14). */
    static boolean hasCause(Cause cause) {
      return CAUSES.contains(cause);
    }
  }

  /**
   * Asks for a lock.
   *
   * @param restMillis for so long nobody gets it if the session ends while it is held
   */
  record Acquire(
      String group,
      long joinRevision,
      long number,
      String name,
      int permits,
      long restMillis,
      boolean waits)
      implements OutboundMessage {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.acquire(this);
    }
  }

  /** Gives a lock back, or waits for it no longer. */
  record Release(String group, long number, long restMillis) implements OutboundMessage {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.release(this);
    }
  }

  /** Ends the session in good order. */
  record CloseSession() implements OutboundMessage {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.closeSession(this);
    }
  }

  /** One case a message. */
  interface Handler<R> {
    R open(Open message);

    R keepAlive(KeepAlive message);

    R join(Join message);

    R leave(Leave message);

    R report(Report message);

    R acquire(Acquire message);

    R release(Release message);

    R closeSession(CloseSession message);
  }
}
