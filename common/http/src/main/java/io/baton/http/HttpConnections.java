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
 * Bounds a port's connections in number and time. Streams have places of their own, so that they
 * take none from a probe. The port's thread owns it.
 */
final class HttpConnections {
  private final Duration limit;

  /** With what ends each, the oldest first. */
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

  /** Lets a connection stay for as long as it likes; false where there is no place for it. */
  boolean keep(Channel connection) {
    if (streams.size() >= HttpServerPort.STREAMS || !asking.containsKey(connection)) {
      return false;
    }
    leave(connection);
    return streams.add(connection);
  }

  /** Ends the connection after the limit, unless that is cancelled. Any thread. */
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
