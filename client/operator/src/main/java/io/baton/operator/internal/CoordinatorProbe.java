package io.baton.operator.internal;

import io.baton.connection.internal.ConnectionPool;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.HelloResponse;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Checks whether coordinators respond at given addresses, by sending a Hello request with a timeout
 * of one second. This record is thread-safe.
 */
record CoordinatorProbe(ConnectionPool channels) {
  static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** Probes all addresses in parallel, and returns the responses that arrived, by address. */
  SortedMap<String, HelloResponse> probe(Collection<String> addresses) {
    Map<String, HelloResponse> responses = new ConcurrentHashMap<>();
    List<Thread> threads =
        addresses.stream()
            .filter(address -> !address.isEmpty())
            .map(address ->
                new Thread(
                    () -> probe(address).ifPresent(response -> responses.put(address, response)),
                    "hello"))
            .toList();
    threads.forEach(thread -> thread.setDaemon(true));
    threads.forEach(Thread::start);
    Deadline deadline = Deadline.in(TIMEOUT.plusMillis(200));
    for (Thread thread : threads) {
      join(thread, deadline);
    }
    return new TreeMap<>(responses);
  }

  Optional<HelloResponse> probe(String address) {
    try {
      return Optional.of(
          AdminServiceGrpc.newBlockingStub(channels.channelTo(Endpoint.parse(address).toString()))
              .withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
              .hello(HelloRequest.getDefaultInstance()));
    } catch (StatusRuntimeException | CommandFailure unreachable) {
      return Optional.empty();
    }
  }

  private static void join(Thread thread, Deadline deadline) {
    try {
      thread.join(Math.max(1, deadline.remaining().toMillis()));
    } catch (InterruptedException interrupted) {
      throw ClusterClient.interrupted();
    }
  }
}
