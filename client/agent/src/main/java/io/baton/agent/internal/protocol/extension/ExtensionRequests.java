package io.baton.agent.internal.protocol.extension;

import io.baton.agent.internal.protocol.CoreEffects;
import io.baton.agent.internal.protocol.SessionState;
import io.baton.agent.internal.protocol.stream.Connections;
import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends the session's requests for extensions, and remembers what each of them covers.
 *
 * <p>One request covers all memberships. Their tickets differ only between a join and the next
 * renewal. The request then has the oldest one, because a voter that extends a ticket would also
 * extend any later one.
 */
public final class ExtensionRequests {
  private static final int MAX_PENDING = 32;
  private static final long MIN_RETRY = 100 * NanoTimes.MILLI;

  /** A request's send time, and the acknowledgements that were the latest at that time. */
  public record Sent(long at, List<Extendable> covered) {}

  private final SessionState session;
  private final Connections connections;
  private final CoreEffects effects;
  private final TreeMap<Long, Sent> pending = new TreeMap<>();
  private long lastNumber;
  private long retryAt = NanoTimes.DISTANT_PAST;
  private int attempts;

  /** Until when retries are less frequent, because slow confirmations suggest an overload. */
  private long patientUntil = NanoTimes.DISTANT_PAST;

  public ExtensionRequests(SessionState session, Connections connections, CoreEffects effects) {
    this.connections = connections;
    this.session = session;
    this.effects = effects;
  }

  /** Returns when to send a request, given the time from which an extension is needed. */
  public long nextSendAt(long neededFrom) {
    return Math.max(neededFrom, retryAt);
  }

  /**
   * Asks two different coordinators, over open connections if possible. Each request that is not
   * confirmed moves on to the next two, and also tries one that has no connection.
   */
  public void send(
      long now,
      long keepAlive,
      List<Extendable> covered,
      boolean unreportedFailure,
      List<String> coordinators) {
    retryAt = now + Math.max(MIN_RETRY, now < patientUntil ? keepAlive : keepAlive / 2);
    if (covered.isEmpty()) {
      return;
    }
    ExtensionRequest request = nextRequest(now, covered, unreportedFailure);
    if (!pending.isEmpty()) {
      attempts++;
    }
    pending.put(request.number(), new Sent(now, covered));
    pending.remove(request.number() - MAX_PENDING);
    // The stream's own tests begin again with each new stream, so they can come too late.
    connections.check(keepAlive * 9 / 10);
    List<String> connected = new ArrayList<>();
    List<String> others = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (String address : coordinators) {
      if (seen.add(connections.coordinatorAt(address))) {
        (connections.isConnected(address) ? connected : others).add(address);
      }
    }
    ask(connected, 2, request);
    ask(others, Math.max(2 - connected.size(), pending.size() > 1 ? 1 : 0), request);
  }

  private void ask(List<String> coordinators, int count, ExtensionRequest request) {
    for (int i = 0; i < Math.min(count, coordinators.size()); i++) {
      int position = Math.floorMod(session.id() + (long) count * attempts + i, coordinators.size());
      effects.requestExtension(coordinators.get(position), request);
    }
  }

  private ExtensionRequest nextRequest(
      long now, List<Extendable> covered, boolean unreportedFailure) {
    Ticket oldest = covered.get(0).ticket();
    long ttlMillis = Long.MAX_VALUE;
    long limit = NanoTimes.NEVER;
    for (Extendable each : covered) {
      oldest = each.ticket().index() < oldest.index() ? each.ticket() : oldest;
      ttlMillis = Math.min(ttlMillis, each.ttlMillis());
      limit = Math.min(limit, each.limit());
    }
    return new ExtensionRequest(
        ++lastNumber,
        session.clusterId(),
        session.id(),
        session.agentId(),
        oldest,
        ttlMillis,
        (limit - now) / NanoTimes.MILLI,
        unreportedFailure);
  }

  /** Returns the confirmed request, or null if it no longer counts. */
  public @Nullable Sent onConfirmed(long number, long now) {
    Sent sent = pending.get(number);
    if (sent != null && number < lastNumber) {
      patientUntil = now + 8 * (now - sent.at());
    }
    pending.headMap(number, true).clear();
    return sent;
  }

  /** Ignores the responses to all earlier requests, as after a suspension (protocol rule 12). */
  public void invalidateAll() {
    pending.clear();
  }
}
