package io.baton.coordinator.raft.peer;

import io.baton.coordinator.security.TrustSettings;
import io.baton.tls.Audit;
import io.baton.tls.ConnectionLimiter;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;

/**
 * Limits the connections to the Raft port. Each one uses a file descriptor, and the log and the
 * store need descriptors too. Thread-safe.
 */
final class RaftConnectionLimiter {
  /**
   * Extra connections allowed per address, so that a low limit does not disconnect coordinators
   * that share an address.
   */
  static final int EXTRA_CONNECTIONS = 16;

  /**
   * Twice the API port's handshake timeout, because coordinators connect while they are still
   * starting up.
   */
  static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);

  private static final int MAX_PENDING_HANDSHAKES = 256;

  private final TrustSettings trust;
  private final int limit;
  private final Duration handshakeTimeout;
  private final Audit audit;
  private final ConnectionLimiter<Connection> open;
  private final ConnectionLimiter<Connection> unauthenticated =
      new ConnectionLimiter<>(Integer.MAX_VALUE, MAX_PENDING_HANDSHAKES);

  /**
   * Creates a limiter.
   *
   * @param limit the value of {@code limits.connections}
   */
  RaftConnectionLimiter(TrustSettings trust, int limit, Duration handshakeTimeout, Audit audit) {
    this.trust = trust;
    this.limit = limit;
    this.handshakeTimeout = handshakeTimeout;
    this.audit = audit;
    this.open =
        new ConnectionLimiter<>(Math.max(limit, limit + EXTRA_CONNECTIONS), Integer.MAX_VALUE);
  }

  /** Registers a newly accepted connection. Must be called on its event loop. */
  Connection admit(Channel channel) {
    Connection connection = new Connection(channel);
    if (open.enter(connection.remoteHost, connection).isPresent()) {
      connection.refuse(
          "", "limits.connections: at most " + limit + " connections are allowed per address");
    } else if (trust.requiresAuthentication()) {
      connection.awaitHandshake();
    }
    var _ = channel.closeFuture().addListener(closed -> connection.onClosed());
    return connection;
  }

  /** Tracks one connection to the Raft port. */
  final class Connection {
    private final Channel channel;
    private final String remoteHost;
    private volatile boolean refused;

    private Connection(Channel channel) {
      this.channel = channel;
      this.remoteHost = Audit.host(channel.remoteAddress());
    }

    private void awaitHandshake() {
      unauthenticated
          .enter(remoteHost, this)
          .ifPresent(oldest -> oldest.refuse("", "too many concurrent TLS handshakes"));
      Future<?> timeout =
          channel
              .eventLoop()
              .schedule(
                  this::onHandshakeTimeout, handshakeTimeout.toMillis(), TimeUnit.MILLISECONDS);
      var _ = channel.closeFuture().addListener(closed -> timeout.cancel(false));
    }

    private void onHandshakeTimeout() {
      if (unauthenticated.leave(remoteHost, this)) {
        refuse("", "no TLS handshake within " + handshakeTimeout.toSeconds() + " s");
      }
    }

    /** Handles the connection's first byte, and returns whether the connection may proceed. */
    boolean onFirstByte(boolean withTls) {
      if (!withTls && trust.requiresAuthentication()) {
        refuse("", "the connection is plaintext, but tls.mode is require");
      }
      return !refused;
    }

    /** Handles a completed handshake that verified a certificate with the given name. */
    void onAuthenticated(String name) {
      unauthenticated.leave(remoteHost, this);
      if (trust.requiresAuthentication() && !trust.isCoordinator(name)) {
        refuse(name, RaftPortFilter.COORDINATORS_ONLY);
      }
    }

    /**
     * Audits the rejection and closes the connection. The close runs as a separate task, because
     * gRPC may still be setting up the channel.
     */
    void refuse(String callerName, String reason) {
      if (!refused) {
        refused = true;
        audit.refused(callerName, remoteHost, "connect to the Raft port", reason);
        channel.eventLoop().execute(this::close);
      }
    }

    /**
     * Closes the channel from the head of the pipeline, because gRPC's handler would wait for the
     * peer to finish its calls.
     */
    private void close() {
      var first = channel.pipeline().firstContext();
      var _ = first == null ? channel.close() : first.close();
    }

    private void onClosed() {
      open.leave(remoteHost, this);
      unauthenticated.leave(remoteHost, this);
    }
  }
}
