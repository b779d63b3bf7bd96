package io.baton.coordinator.raft;

import com.google.common.base.Throwables;
import com.google.common.net.HostAndPort;
import io.baton.coordinator.service.Diagnostics.Way;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Tests whether the other coordinators' API and Raft ports are reachable, at the addresses that this coordinator normally uses for them.
 */
public record PeerPortProbe(RaftConfig config, PeerClients peers) {
  private static final int CONNECT_MILLIS = 2_000;
  private static final int ROUND_TRIPS = 5;
  private static final long ENOUGH_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The overall timeout of a probe. It is the only limit on DNS resolution.
   */
  private static final long SILENT_MILLIS = 3_200;

  private static final String SILENT = "timed out";

  private record Asked(String failure, long micros) {}

  /**
   * Probes all other coordinators in parallel. Blocks for at most slightly over three seconds.
   */
  public List<Way> to(List<CoordinatorInfo> coordinators) {
    List<CompletableFuture<Way>> ways =
        coordinators.stream()
            .filter(other -> !other.id().equals(config.self()))
            .map(this::to)
            .toList();
    return ways.stream().map(CompletableFuture::join).toList();
  }

  private CompletableFuture<Way> to(CoordinatorInfo other) {
    String raft = config.dialRaft().getOrDefault(other.id(), other.raftAddress());
    return aside(() -> ask(other), new Asked(SILENT, 0))
        .thenCombine(
            aside(() -> connect(raft), SILENT),
            (api, raftFailure) ->
                new Way(
                    other.id(),
                    other.apiAddress(),
                    api.failure(),
                    api.micros(),
                    raft,
                    raftFailure));
  }

  private static <T> CompletableFuture<T> aside(Supplier<T> trial, T silent) {
    return CompletableFuture.supplyAsync(
            trial, work -> DaemonThreads.named("raft-ways").newThread(work).start())
        .exceptionally(unusableAddress -> silent)
        .completeOnTimeout(silent, SILENT_MILLIS, TimeUnit.MILLISECONDS);
  }

  /**
   * Measures the shortest of several round trips to the API port. The first one may include connection setup, and any of them may hit a pause, so the shortest best reflects the network.
   */
  private Asked ask(CoordinatorInfo other) {
    long begun = System.nanoTime();
    long shortest = Long.MAX_VALUE;
    try {
      for (int i = 0; i < ROUND_TRIPS && (i < 2 || System.nanoTime() - begun < ENOUGH_NANOS); i++) {
        long sent = System.nanoTime();
        var unused = peers.at(other.id(), other.apiAddress()).describe(config.self());
        shortest = Math.min(shortest, System.nanoTime() - sent);
      }
      return new Asked("", TimeUnit.NANOSECONDS.toMicros(shortest));
    } catch (IOException e) {
      boolean silent = Status.fromThrowable(e).getCode() == Status.Code.DEADLINE_EXCEEDED;
      return new Asked(silent ? SILENT : words(e), 0);
    }
  }

  private static String connect(String address) {
    HostAndPort target = HostAndPort.fromString(address);
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(new InetSocketAddress(target.getHost(), target.getPort()), CONNECT_MILLIS);
      return "";
    } catch (IOException e) {
      return words(e);
    }
  }

  private static String words(IOException failure) {
    Throwable cause = Throwables.getRootCause(failure);
    return cause instanceof UnknownHostException
        ? "unknown host"
        : Objects.requireNonNullElse(cause.getMessage(), cause.toString());
  }
}
