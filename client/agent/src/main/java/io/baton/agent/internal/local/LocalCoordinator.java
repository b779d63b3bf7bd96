package io.baton.agent.internal.local;

import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.stream.KnownLeader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Stands in for the coordinators of one agent in local mode, so that the agent runs the same code
 * as with a cluster. The session never expires. Not thread-safe.
 */
public final class LocalCoordinator {
  /** The address that the agent reports for this coordinator. */
  public static final String ADDRESS = "local";

  static final long SESSION = 1;

  /** One day, so that a breakpoint or a sleeping laptop does not cost the lease. */
  static final long TTL_MILLIS = 86_400_000;

  /** A constant revision is enough, because messages are delivered in order and are never stale. */
  static final long REVISION = 1;

  private final Map<String, LocalGroup> groups = new LinkedHashMap<>();
  private final LocalLocks locks = new LocalLocks();
  private long lastEpochOfLeftGroups;

  /** Handles a message from the agent, and returns the responses in order. */
  public List<InboundMessage> receive(OutboundMessage message, long nowNanos, long wallMillis) {
    List<InboundMessage> responses = new ArrayList<>(tick(nowNanos));
    responses.addAll(message.accept(new Handler(nowNanos, wallMillis)));
    return responses;
  }

  /** Returns the messages that have become due. */
  public List<InboundMessage> tick(long nowNanos) {
    return locks.expire(nowNanos);
  }

  /** Returns when the next {@link #tick} is due, or {@code Long.MAX_VALUE} if none is. */
  public long nextWakeNanos() {
    return locks.nextExpiryNanos();
  }

  private final class Handler implements OutboundMessage.Handler<List<InboundMessage>> {
    private final long nowNanos;
    private final long wallMillis;

    Handler(long nowNanos, long wallMillis) {
      this.nowNanos = nowNanos;
      this.wallMillis = wallMillis;
    }

    @Override
    public List<InboundMessage> open(OutboundMessage.Open message) {
      List<InboundMessage.Assignment> assignments =
          groups.values().stream().map(LocalGroup::assignment).toList();
      List<InboundMessage> responses = new ArrayList<>();
      responses.add(
          new InboundMessage.Welcome(
              ADDRESS, SESSION, 0, TTL_MILLIS, new KnownLeader(1, "", List.of())));
      responses.add(new InboundMessage.CompleteSet(SESSION, REVISION, assignments, locks.states()));
      groups.values().forEach(group -> responses.add(group.view()));
      return responses;
    }

    @Override
    public List<InboundMessage> keepAlive(OutboundMessage.KeepAlive message) {
      List<InboundMessage.Coverage> covered =
          groups.values().stream().map(LocalGroup::coverage).toList();
      return List.of(new InboundMessage.Ack(SESSION, REVISION, message.number(), covered));
    }

    @Override
    public List<InboundMessage> join(OutboundMessage.Join message) {
      String name = message.member().group();
      LocalGroup group =
          groups.computeIfAbsent(
              name,
              any -> new LocalGroup(message.member(), message.readiness(), lastEpochOfLeftGroups));
      return List.of(
          group.assignment(),
          new InboundMessage.JoinAnswer(
              SESSION, REVISION, message.joinId(), name, group.coverage(), null),
          group.view());
    }

    @Override
    public List<InboundMessage> report(OutboundMessage.Report message) {
      LocalGroup group = groups.get(message.group());
      return group != null && group.apply(message)
          ? List.of(group.assignment(), group.view())
          : List.of();
    }

    @Override
    public List<InboundMessage> acquire(OutboundMessage.Acquire message) {
      return List.of(locks.acquire(message, wallMillis));
    }

    @Override
    public List<InboundMessage> extendLock(OutboundMessage.ExtendLock message) {
      throw new IllegalStateException("local mode records no claim as persistent: " + message);
    }

    @Override
    public List<InboundMessage> release(OutboundMessage.Release message) {
      return locks.release(message, nowNanos, wallMillis);
    }

    @Override
    public List<InboundMessage> leave(OutboundMessage.Leave message) {
      LocalGroup group = groups.remove(message.group());
      if (group == null) {
        return List.of();
      }
      lastEpochOfLeftGroups = Math.max(lastEpochOfLeftGroups, group.lastEpoch());
      return List.of(group.end());
    }

    @Override
    public List<InboundMessage> closeSession(OutboundMessage.CloseSession message) {
      return List.of(new InboundMessage.SessionGone(SESSION, REVISION, "closed"));
    }
  }
}
