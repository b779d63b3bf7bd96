package io.baton.agent.internal.local;

import io.baton.agent.internal.protocol.Inbound;
import io.baton.agent.internal.protocol.LeaderHint;
import io.baton.agent.internal.protocol.Outbound;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Plays the coordinator for one agent in local mode, so that the agent runs the same code as with a
 * cluster. The session never expires. Not thread-safe.
 */
public final class LocalCoordinator {
  /** The address that the agent reports for it. */
  public static final String ADDRESS = "local";

  static final long SESSION = 1;

  /** One day, so that a breakpoint or a sleeping laptop does not cost the lease. */
  static final long TTL_MILLIS = 86_400_000;

  /** No order is ever outdated, since messages are delivered in order. */
  static final long REVISION = 1;

  private final Map<String, LocalGroup> groups = new LinkedHashMap<>();
  private final LocalLocks locks = new LocalLocks();

  /** Handles a message from the agent, and returns the responses in order. */
  public List<Inbound> receive(Outbound message, long nowNanos) {
    List<Inbound> responses = new ArrayList<>(tick(nowNanos));
    responses.addAll(message.accept(new Handler(nowNanos)));
    return responses;
  }

  /** Returns the messages that have become due. */
  public List<Inbound> tick(long nowNanos) {
    return locks.expire(nowNanos);
  }

  /** When the next {@link #tick} is due; {@code Long.MAX_VALUE} if never. */
  public long nextWakeNanos() {
    return locks.nextExpiryNanos();
  }

  private final class Handler implements Outbound.Handler<List<Inbound>> {
    private final long nowNanos;

    Handler(long nowNanos) {
      this.nowNanos = nowNanos;
    }

    @Override
    public List<Inbound> open(Outbound.Open message) {
      List<Inbound.Assignment> assignments =
          groups.values().stream().map(LocalGroup::assignment).toList();
      List<Inbound> responses = new ArrayList<>();
      responses.add(
          new Inbound.Welcome(ADDRESS, SESSION, 0, TTL_MILLIS, new LeaderHint(1, "", List.of())));
      responses.add(new Inbound.CompleteSet(SESSION, REVISION, assignments, locks.states()));
      groups.values().forEach(group -> responses.add(group.view()));
      return responses;
    }

    @Override
    public List<Inbound> keepAlive(Outbound.KeepAlive message) {
      List<Inbound.Coverage> covered = groups.values().stream().map(LocalGroup::coverage).toList();
      return List.of(new Inbound.Ack(SESSION, REVISION, message.number(), covered));
    }

    @Override
    public List<Inbound> join(Outbound.Join message) {
      String name = message.member().group();
      LocalGroup group =
          groups.computeIfAbsent(
              name, any -> new LocalGroup(message.member(), message.readiness()));
      return List.of(
          group.assignment(),
          new Inbound.JoinAnswer(SESSION, REVISION, message.joinId(), name, group.coverage(), null),
          group.view());
    }

    @Override
    public List<Inbound> report(Outbound.Report message) {
      LocalGroup group = groups.get(message.group());
      return group != null && group.apply(message)
          ? List.of(group.assignment(), group.view())
          : List.of();
    }

    @Override
    public List<Inbound> acquire(Outbound.Acquire message) {
      return List.of(locks.acquire(message));
    }

    @Override
    public List<Inbound> release(Outbound.Release message) {
      return locks.release(message, nowNanos);
    }

    @Override
    public List<Inbound> leave(Outbound.Leave message) {
      groups.remove(message.group());
      return List.of();
    }

    @Override
    public List<Inbound> closeSession(Outbound.CloseSession message) {
      return List.of(new Inbound.SessionGone(SESSION, REVISION, "closed"));
    }
  }
}
