package io.baton.jepsen.environment;

import io.baton.jepsen.checker.SentCommands;
import io.baton.jepsen.workload.CallResult;
import io.baton.jepsen.workload.CallResults;
import io.baton.jepsen.workload.TargetCoordinator;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.RequestId;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Sends admin requests to the current leader over the harness's channels, retrying until it gets a
 * response or times out. Every method blocks. Thread-safe.
 */
public final class LeaderAdminClient {
  /** Thrown if a request is rejected or times out. */
  public static final class FailedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    FailedException(String message) {
      super(message);
    }
  }

  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int ATTEMPT_TIMEOUT_MILLIS = 3_000;
  private static final long RETRY_DELAY_MILLIS = 50;

  private final Supplier<List<TargetCoordinator>> coordinators;
  private final String client = UUID.randomUUID().toString();
  private final AtomicLong sequence = new AtomicLong();
  private final SentCommands sentCommands = new SentCommands();

  LeaderAdminClient(Supplier<List<TargetCoordinator>> coordinators) {
    this.coordinators = coordinators;
  }

  /** Returns the record in which callers enter each switchover, revocation and failover. */
  public SentCommands sentCommands() {
    return sentCommands;
  }

  /**
   * Sends a read request.
   *
   * @throws FailedException if the request is rejected or times out
   */
  public <T> T read(Function<AdminServiceBlockingStub, T> request) {
    return callWithRetries(request, true);
  }

  /**
   * Sends a command, and retries it with the same request id until the outcome is known.
   *
   * @throws FailedException if the command is rejected or times out
   */
  public <T> T command(BiFunction<AdminServiceBlockingStub, RequestId, T> request) {
    HelloResponse hello = read(stub -> stub.hello(HelloRequest.getDefaultInstance()));
    RequestId id =
        RequestId.newBuilder()
            .setClient(client)
            .setSequence(sequence.incrementAndGet())
            .setBaseRevision(hello.getRevision())
            .build();
    return callWithRetries(stub -> request.apply(stub, id), true);
  }

  /**
   * Sends a command that has no request id. It is not retried once it may have taken effect.
   *
   * @throws FailedException if the command is rejected or times out, or its outcome is unknown
   */
  public <T> T commandOnce(Function<AdminServiceBlockingStub, T> request) {
    return callWithRetries(request, false);
  }

  private <T> T callWithRetries(
      Function<AdminServiceBlockingStub, T> request, boolean retryUnknown) {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    String last = "";
    while (System.nanoTime() - deadline < 0) {
      for (TargetCoordinator coordinator : coordinators.get()) {
        CallResult<T> reply = call(coordinator, request);
        if (reply instanceof CallResult.Done<T> done) {
          return done.response();
        }
        last = coordinator.id() + ": " + reply;
        boolean giveUp = !retryUnknown && reply instanceof CallResult.Unknown<T>;
        if (giveUp || reply instanceof CallResult.Refused<T>) {
          throw new FailedException(last);
        }
      }
      pause();
    }
    throw new FailedException("no response within " + TIMEOUT + "; last attempt: " + last);
  }

  private static <T> CallResult<T> call(
      TargetCoordinator coordinator, Function<AdminServiceBlockingStub, T> request) {
    AdminServiceBlockingStub stub =
        AdminServiceGrpc.newBlockingStub(coordinator.channel())
            .withDeadlineAfter(ATTEMPT_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    return CallResults.call(() -> request.apply(stub));
  }

  private static void pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new FailedException("interrupted");
    }
  }
}
