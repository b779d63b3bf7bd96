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
    responses.addAll(respond(message, nowNanos, wallMillis));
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

  private List<InboundMessage> respond(OutboundMessage message, long nowNanos, long wallMillis) {
    return switch (message) {
      case OutboundMessage.Open _ -> open();
      case OutboundMessage.KeepAlive keepAlive -> keepAlive(keepAlive);
      case OutboundMessage.Join join -> join(join);
      case OutboundMessage.Leave leave -> leave(leave);
      case OutboundMessage.Report report -> report(report);
      case OutboundMessage.Acquire acquire -> List.of(locks.acquire(acquire, wallMillis));
      case OutboundMessage.ExtendLock _ ->
          throw new IllegalStateException("local mode records no claim as persistent: " + message);
      case OutboundMessage.Release release -> locks.release(release, nowNanos, wallMillis);
      case OutboundMessage.CloseSession _ ->
          List.of(new InboundMessage.SessionGone(SESSION, REVISION, "closed"));
    };
  }

  private List<InboundMessage> open() {
    List<InboundMessage.Assignment> assignments =
        groups.values().stream().map(LocalGroup::assignment).toList();
    List<InboundMessage> responses = new ArrayList<>();
    responses.add(
        new InboundMessage.Welcome(
            ADDRESS, SESSION, 0, TTL_MILLIS, new KnownLeader(1, "", List.of()), false));
    responses.add(new InboundMessage.CompleteSet(SESSION, REVISION, assignments, locks.states()));
    groups.values().forEach(group -> responses.add(group.view()));
    return responses;
  }

  private List<InboundMessage> keepAlive(OutboundMessage.KeepAlive message) {
    List<InboundMessage.Coverage> covered =
        groups.values().stream().map(LocalGroup::coverage).toList();
    return List.of(new InboundMessage.Ack(SESSION, REVISION, message.number(), covered, null));
  }

  private List<InboundMessage> join(OutboundMessage.Join message) {
    String name = message.member().group();
    LocalGroup group =
        groups.computeIfAbsent(
            name,
            any -> new LocalGroup(message.member(), message.readiness(), lastEpochOfLeftGroups));
    return List.of(
        group.assignment(),
        new InboundMessage.JoinAnswer(
            SESSION, REVISION, message.joinId(), name, group.coverage(), null, null),
        group.view());
  }

  private List<InboundMessage> report(OutboundMessage.Report message) {
    LocalGroup group = groups.get(message.group());
    return group != null && group.apply(message)
        ? List.of(group.assignment(), group.view())
        : List.of();
  }

  private List<InboundMessage> leave(OutboundMessage.Leave message) {
    LocalGroup group = groups.remove(message.group());
    if (group == null) {
      return List.of();
    }
    lastEpochOfLeftGroups = Math.max(lastEpochOfLeftGroups, group.lastEpoch());
    return List.of(group.end());
  }
}
