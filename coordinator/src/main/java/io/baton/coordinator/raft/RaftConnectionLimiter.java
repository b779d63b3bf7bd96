package io.baton.coordinator.raft;

import io.baton.coordinator.security.TrustSettings;
import io.baton.tls.Audit;
import io.baton.tls.ConnectionLimiter;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;

/**
 * Decides which connections stay on the Raft port: each takes a descriptor, which log and store
 * need too. Thread-safe.
 */
final class RaftConnectionLimiter {
  /** Beyond the limit, so that a low one does not part coordinators that share an address. */
  static final int SURPLUS = 16;

  /** Twice what the API's port grants: coordinators shake hands while they start. */
  static final Duration HANDSHAKE = Duration.ofSeconds(10);

  private static final int HANDSHAKES = 256;

  private final TrustSettings trust;
  private final int limit;
  private final Duration handshake;
  private final Audit audit;
  private final ConnectionLimiter<Visit> open;
  private final ConnectionLimiter<Visit> unproven =
      new ConnectionLimiter<>(Integer.MAX_VALUE, HANDSHAKES);

  /** {@code limit} is {@code limits.connections}. */
  RaftConnectionLimiter(TrustSettings trust, int limit, Duration handshake, Audit audit) {
    this.trust = trust;
    this.limit = limit;
    this.handshake = handshake;
    this.audit = audit;
    this.open = new ConnectionLimiter<>(Math.max(limit, limit + SURPLUS), Integer.MAX_VALUE);
  }

  /** Counts one that was just accepted, on its event loop. */
  Visit admit(Channel channel) {
    Visit visit = new Visit(channel);
    if (open.enter(visit.from, visit).isPresent()) {
      visit.refuse("", "limits.connections: at most " + limit + " connections of one address");
    } else if (trust.requiresProof()) {
      visit.awaitProof();
    }
    var unused = channel.closeFuture().addListener(closed -> visit.left());
    return visit;
  }

  /** One connection. */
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
          .ifPresent(oldest -> oldest.refuse("", "too many handshakes at a time"));
      Future<?> end =
          channel.eventLoop().schedule(this::timeIsUp, handshake.toMillis(), TimeUnit.MILLISECONDS);
      var unused = channel.closeFuture().addListener(closed -> end.cancel(false));
    }

    private void timeIsUp() {
      if (unproven.leave(from, this)) {
        refuse("", "no TLS handshake within " + handshake.toSeconds() + " s");
      }
    }

    /** It has sent its first byte; whether it goes on. */
    boolean begins(boolean withTls) {
      if (!withTls && trust.requiresProof()) {
        refuse("", "it speaks plaintext, and tls.mode is require");
      }
      return !refused;
    }

    /** Its handshake has verified a certificate of that name. */
    void proved(String name) {
      unproven.leave(from, this);
      if (trust.requiresProof() && !trust.isCoordinator(name)) {
        refuse(name, RaftPortFilter.COORDINATORS_ONLY);
      }
    }

    /** In a task of its own, since gRPC may be setting it up. */
    void refuse(String who, String why) {
      if (!refused) {
        refused = true;
        audit.refused(who, from, "connect to the Raft port", why);
        channel.eventLoop().execute(this::close);
      }
    }

    /** From the pipeline's head: gRPC would wait for the other side to end its calls. */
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
