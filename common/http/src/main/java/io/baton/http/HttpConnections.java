package io.baton.http;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Limits the number and the lifetime of a port's connections. Streams have a separate limit, so
 * that they cannot crowd out health probes. Owned by the port's thread.
 */
final class HttpConnections {
  private final Duration timeout;

  /** The non-streaming connections and their timeout tasks, oldest first. */
  private final Map<Channel, Future<?>> requests = new LinkedHashMap<>();

  private final Set<Channel> streams = new HashSet<>();

  HttpConnections(Duration timeout) {
    this.timeout = timeout;
  }

  void admit(Channel connection) {
    requests.put(connection, scheduleTimeout(connection));
    var _ =
        connection
            .closeFuture()
            .addListener(closed -> {
              removeRequest(connection);
              streams.remove(connection);
            });
    if (requests.size() > HttpServerPort.MAX_CONNECTIONS) {
      Channel oldest = requests.keySet().iterator().next();
      removeRequest(oldest);
      end(oldest);
    }
  }

  /**
   * Turns a connection into a stream, which has no time limit. Returns false if the stream limit is
   * reached or the connection is already closed.
   */
  boolean promoteToStream(Channel connection) {
    if (streams.size() >= HttpServerPort.MAX_STREAMS || !requests.containsKey(connection)) {
      return false;
    }
    removeRequest(connection);
    return streams.add(connection);
  }

  /**
   * Schedules the connection to be closed after the timeout, unless the returned future is
   * cancelled. May be called from any thread.
   */
  Future<?> scheduleTimeout(Channel connection) {
    return connection
        .eventLoop()
        .schedule(() -> end(connection), timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void removeRequest(Channel connection) {
    Future<?> end = requests.remove(connection);
    if (end != null) {
      end.cancel(false);
    }
  }

  static void end(Channel connection) {
    var _ = connection.close();
  }
}
