package io.baton.coordinator.rpc.relay;

import io.baton.coordinator.security.TrustSettings;
import io.baton.coordinator.service.port.RelayTargets;
import io.baton.coordinator.task.DaemonThreads;
import io.baton.tls.Credentials;
import io.baton.tls.Dialer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Opens, watches and closes the connections over which a follower relays. A coordinator that has
 * not relayed or probed recently has neither a connection nor a timer. One that keeps relaying also
 * connects to the other voters, so that it needs no handshake and no DNS to reach the next leader.
 *
 * <p>Thread-safe. The monitor guards the mutable fields, and is not held while a call is notified.
 */
final class RelayLinks {
  private static final long LINGER_TICKS = 10_000 / LinkSilence.TICK_MILLIS;

  private record Target(String address, boolean tls) {}

  private final RelayTargets targets;
  private final boolean alwaysTls;
  private final Dialer plain = new Dialer(Credentials.NONE);
  private final Dialer secure;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("baton-relay"));
  private final Map<Target, RelayLink> links = new HashMap<>();
  private boolean ticking;
  private int idleTicks;
  private int busyTicks;

  RelayLinks(TrustSettings trust, RelayTargets targets) {
    this.targets = targets;
    this.alwaysTls = trust.outboundCredentials().isSecure();
    this.secure = new Dialer(trust.credentials());
  }

  boolean hasLeader() {
    return targets.leader().isPresent();
  }

  /**
   * Adds a call to the link to the leader, if there is a leader.
   *
   * @param tls whether the client uses TLS. Its link then does so in every TLS mode, to protect the
   *     token, and to prove that a coordinator vouches for the client.
   */
  synchronized Optional<RelayLink> attach(RelayingCall<?, ?> call, boolean tls) {
    Optional<String> leader = targets.leader();
    if (leader.isEmpty() || isClosed()) {
      return Optional.empty();
    }
    RelayLink link = use(new Target(leader.get(), tls || alwaysTls));
    link.calls().add(call);
    return Optional.of(link);
  }

  /** Probes a coordinator over the link that calls to it would use. */
  void probe(String address, Consumer<RoutableCheck.Response> done) {
    RelayLink link;
    synchronized (this) {
      link = isClosed() ? null : use(new Target(address, alwaysTls));
    }
    if (link == null) {
      done.accept(RoutableCheck.Response.NONE);
    } else {
      link.probe(done);
    }
  }

  private synchronized RelayLink use(Target target) {
    RelayLink link = links.computeIfAbsent(target, this::open);
    idleTicks = 0;
    if (!ticking) {
      scheduleTick();
    }
    return link;
  }

  private RelayLink open(Target target) {
    return new RelayLink(target.tls() ? secure : plain, target.address());
  }

  private synchronized void scheduleTick() {
    ticking = !links.isEmpty() && !isClosed();
    if (ticking) {
      var _ = timer.schedule(this::tick, LinkSilence.TICK_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void tick() {
    try {
      snapshot().forEach(this::check);
      updateLinks().forEach(RelayLink::close);
    } finally {
      scheduleTick();
    }
  }

  private void check(Target target, RelayLink link) {
    if (!link.tick()) {
      synchronized (this) {
        links.remove(target);
      }
      link.close();
    } else if (targets.isLeader()
        || !targets.leader().orElse(target.address()).equals(target.address())) {
      link.calls().forEach(RelayingCall::onLeaderReplaced);
    }
  }

  /** Adds the links that may be needed next, and removes and returns those that are not needed. */
  private synchronized List<RelayLink> updateLinks() {
    boolean idle = links.values().stream().allMatch(link -> link.calls().isEmpty());
    idleTicks = idle ? idleTicks + 1 : 0;
    busyTicks = idle ? 0 : busyTicks + 1;
    if (busyTicks > LINGER_TICKS && !isClosed()) {
      busyTicks = 0;
      for (String address : targets.otherVoters()) {
        links.computeIfAbsent(new Target(address, alwaysTls), this::open);
      }
    } else if (idleTicks > LINGER_TICKS) {
      List<RelayLink> unneeded = List.copyOf(links.values());
      links.clear();
      return unneeded;
    }
    return List.of();
  }

  private synchronized Map<Target, RelayLink> snapshot() {
    return Map.copyOf(links);
  }

  boolean isClosed() {
    return timer.isShutdown();
  }

  void close() {
    synchronized (this) {
      timer.shutdownNow();
    }
    snapshot().values().forEach(RelayLink::close);
  }
}
