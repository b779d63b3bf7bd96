package io.baton.coordinator.raft.peer;

import com.google.common.base.Throwables;
import com.google.common.net.HostAndPort;
import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.service.port.Diagnostics.PeerProbe;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.task.DaemonThreads;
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
 * Tests whether the other coordinators' API and Raft ports are reachable, at the addresses that
 * this coordinator normally uses for them.
 */
public record PeerPortProbe(RaftConfig config, PeerClients peers) {
  private static final int CONNECT_TIMEOUT_MILLIS = 2_000;
  private static final int ROUND_TRIPS = 5;
  private static final long ROUND_TRIP_LIMIT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The overall timeout of a probe. It is the only limit on DNS resolution. */
  private static final long PROBE_TIMEOUT_MILLIS = 3_200;

  private static final String TIMED_OUT = "timed out";

  private record ApiResult(String failure, long micros) {}

  /** Probes all other coordinators in parallel. Blocks for at most slightly over three seconds. */
  public List<PeerProbe> probe(List<CoordinatorInfo> coordinators) {
    List<CompletableFuture<PeerProbe>> results =
        coordinators.stream()
            .filter(other -> !other.id().equals(config.self()))
            .map(this::probe)
            .toList();
    return results.stream().map(CompletableFuture::join).toList();
  }

  private CompletableFuture<PeerProbe> probe(CoordinatorInfo other) {
    String raft = config.raftAddressOverrides().getOrDefault(other.id(), other.raftAddress());
    return runWithTimeout(() -> probeApi(other), new ApiResult(TIMED_OUT, 0))
        .thenCombine(
            runWithTimeout(() -> connect(raft), TIMED_OUT),
            (api, raftFailure) ->
                new PeerProbe(
                    other.id(),
                    other.apiAddress(),
                    api.failure(),
                    api.micros(),
                    raft,
                    raftFailure));
  }

  private static <T> CompletableFuture<T> runWithTimeout(Supplier<T> task, T timedOut) {
    return CompletableFuture.supplyAsync(
            task, work -> DaemonThreads.named("raft-ways").newThread(work).start())
        .exceptionally(unusableAddress -> timedOut)
        .completeOnTimeout(timedOut, PROBE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
  }

  /**
   * Measures the shortest of several round trips to the API port. The first one may include
   * connection setup, and any of them may hit a pause, so the shortest best reflects the network.
   */
  private ApiResult probeApi(CoordinatorInfo other) {
    long startNanos = System.nanoTime();
    long shortest = Long.MAX_VALUE;
    try {
      for (int i = 0;
          i < ROUND_TRIPS && (i < 2 || System.nanoTime() - startNanos < ROUND_TRIP_LIMIT_NANOS);
          i++) {
        long sent = System.nanoTime();
        var _ = peers.at(other.id(), other.apiAddress()).describe(config.self());
        shortest = Math.min(shortest, System.nanoTime() - sent);
      }
      return new ApiResult("", TimeUnit.NANOSECONDS.toMicros(shortest));
    } catch (IOException e) {
      boolean timedOut = Status.fromThrowable(e).getCode() == Status.Code.DEADLINE_EXCEEDED;
      return new ApiResult(timedOut ? TIMED_OUT : errorMessage(e), 0);
    }
  }

  private static String connect(String address) {
    HostAndPort target = HostAndPort.fromString(address);
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(
          new InetSocketAddress(target.getHost(), target.getPort()), CONNECT_TIMEOUT_MILLIS);
      return "";
    } catch (IOException e) {
      return errorMessage(e);
    }
  }

  private static String errorMessage(IOException failure) {
    Throwable cause = Throwables.getRootCause(failure);
    return cause instanceof UnknownHostException
        ? "unknown host"
        : Objects.requireNonNullElse(cause.getMessage(), cause.toString());
  }
}
