package io.baton.coordinator.raft;

import io.baton.coordinator.security.TrustSettings;
import io.baton.tls.Audit;
import io.baton.tls.ConnectionLimiter;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;

/**
 * Limits the connections to the Raft port. Each one uses a file descriptor, and the log and the store need descriptors too. Thread-safe.
 */
final class RaftConnectionLimiter {
  /**
   * Extra connections allowed per address, so that a low limit does not disconnect coordinators that share an address.
   */
  static final int SURPLUS = 16;

  /**
   * Twice the API port's handshake timeout, because coordinators connect while they are still starting up.
   */
  static final Duration HANDSHAKE = Duration.ofSeconds(10);

  private static final int HANDSHAKES = 256;

  private final TrustSettings trust;
  private final int limit;
  private final Duration handshake;
  private final Audit audit;
  private final ConnectionLimiter<Visit> open;
  private final ConnectionLimiter<Visit> unproven =
      new ConnectionLimiter<>(Integer.MAX_VALUE, HANDSHAKES);

  /**
   * Creates a limiter.
   * @param limit the value of {@code limits.connections}
   */
  RaftConnectionLimiter(TrustSettings trust, int limit, Duration handshake, Audit audit) {
    this.trust = trust;
    this.limit = limit;
    this.handshake = handshake;
    this.audit = audit;
    this.open = new ConnectionLimiter<>(Math.max(limit, limit + SURPLUS), Integer.MAX_VALUE);
  }

  /**
   * Registers a newly accepted connection. Must be called on its event loop.
   */
  Visit admit(Channel channel) {
    Visit visit = new Visit(channel);
    if (open.enter(visit.from, visit).isPresent()) {
      visit.refuse("", "limits.connections: at most " + limit + " connections are allowed per address");
    } else if (trust.requiresProof()) {
      visit.awaitProof();
    }
    var unused = channel.closeFuture().addListener(closed -> visit.left());
    return visit;
  }

  /**
   * Tracks one connection to the Raft port.
   */
  final class Visit {
    private final Channel channel;
    private final String from;
    private volatile boolean refused;

    private Visit(Channel channel) {
      this.channel = channel;
      this.from = Audit.host(channel.remoteAddress());
    }

    private void awaitProof() {
      unproven
          .enter(from, this)
          .ifPresent(oldest -> oldest.refuse("", "too many concurrent TLS handshakes"));
      Future<?> end =
          channel.eventLoop().schedule(this::timeIsUp, handshake.toMillis(), TimeUnit.MILLISECONDS);
      var unused = channel.closeFuture().addListener(closed -> end.cancel(false));
    }

    private void timeIsUp() {
      if (unproven.leave(from, this)) {
        refuse("", "no TLS handshake within " + handshake.toSeconds() + " s");
      }
    }

    /**
     * Handles the connection's first byte, and returns whether the connection may proceed.
     */
    boolean begins(boolean withTls) {
      if (!withTls && trust.requiresProof()) {
        refuse("", "the connection is plaintext, but tls.mode is require");
      }
      return !refused;
    }

    /**
     * Handles a completed handshake that verified a certificate with the given name.
     */
    void proved(String name) {
      unproven.leave(from, this);
      if (trust.requiresProof() && !trust.isCoordinator(name)) {
        refuse(name, RaftPortFilter.COORDINATORS_ONLY);
      }
    }

    /**
     * Audits the rejection and closes the connection. The close runs as a separate task, because gRPC may still be setting up the channel.
     */
    void refuse(String who, String why) {
      if (!refused) {
        refused = true;
        audit.refused(who, from, "connect to the Raft port", why);
        channel.eventLoop().execute(this::close);
      }
    }

    /**
     * Closes the channel from the head of the pipeline, because gRPC's handler would wait for the peer to finish its calls.
     */
    private void close() {
      var first = channel.pipeline().firstContext();
      var unused = first == null ? channel.close() : first.close();
    }

    private void left() {
      open.leave(from, this);
      unproven.leave(from, this);
    }
  }
}
