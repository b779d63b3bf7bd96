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
 * Limits the number and the lifetime of a port's connections. Streams have a separate limit, so that they cannot crowd out health probes. Owned by the port's thread.
 */
final class HttpConnections {
  private final Duration limit;

  /**
   * The non-streaming connections and their timeout tasks, oldest first.
   */
  private final Map<Channel, Future<?>> asking = new LinkedHashMap<>();

  private final Set<Channel> streams = new HashSet<>();

  HttpConnections(Duration limit) {
    this.limit = limit;
  }

  void admit(Channel connection) {
    asking.put(connection, endInTime(connection));
    var unused =
        connection
            .closeFuture()
            .addListener(
                closed -> {
                  leave(connection);
                  streams.remove(connection);
                });
    if (asking.size() > HttpServerPort.CONNECTIONS) {
      Channel oldest = asking.keySet().iterator().next();
      leave(oldest);
      end(oldest);
    }
  }

  /**
   * Turns a connection into a stream, which has no time limit. Returns false if the stream limit is reached or the connection is already closed.
   */
  boolean keep(Channel connection) {
    if (streams.size() >= HttpServerPort.STREAMS || !asking.containsKey(connection)) {
      return false;
    }
    leave(connection);
    return streams.add(connection);
  }

  /**
   * Schedules the connection to be closed after the timeout, unless the returned future is cancelled. May be called from any thread.
   */
  Future<?> endInTime(Channel connection) {
    return connection
        .eventLoop()
        .schedule(() -> end(connection), limit.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void leave(Channel connection) {
    Future<?> end = asking.remove(connection);
    if (end != null) {
      end.cancel(false);
    }
  }

  static void end(Channel connection) {
    var unused = connection.close();
  }
}
