package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.baton.coordinator.backup.OnlineBackupSource;
import io.baton.coordinator.rpc.auth.AuthInterceptor;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.proto.v1.WatchServiceGrpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * Base class for tests that call a real gRPC server on a loopback port. The server is backed by a
 * {@link FakeApi}, which applies commands immediately.
 */
public abstract class WireTest {
  static final CoordinatorIdentity IDENTITY = new CoordinatorIdentity("prod", "n1", "1.2", 3_500);
  static final long TIMEOUT_SECONDS = 10;

  public final FakeApi api = new FakeApi().bootstrapped();
  final FakeVoterChanges voterChanges = new FakeVoterChanges();
  final ExecutorService core = Executors.newSingleThreadExecutor();
  volatile boolean coreFull;
  volatile Supplier<String> stateHash = () -> "abc";
  ApiServer server;
  ManagedChannel channel;
  public AdminServiceGrpc.AdminServiceBlockingStub admin;
  SessionServiceGrpc.SessionServiceStub sessions;
  WatchServiceGrpc.WatchServiceStub watches;

  @BeforeEach
  void start() throws IOException {
    server =
        ApiServer.start(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            IDENTITY,
            AuthInterceptor.open(),
            api,
            new TestQueue(),
            voterChanges,
            new OnlineBackupSource("prod", api, new TestQueue()),
            () -> 42L,
            _ -> stateHash.get(),
            List.of());
    server.startServing();
    channel = NettyChannelBuilder.forAddress("127.0.0.1", server.port()).usePlaintext().build();
    admin =
        AdminServiceGrpc.newBlockingStub(channel)
            .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    sessions = SessionServiceGrpc.newStub(channel);
    watches = WatchServiceGrpc.newStub(channel);
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    server.close();
    core.shutdownNow();
  }

  private final class TestQueue implements CoreQueue {
    @Override
    public boolean offer(Runnable work) {
      if (!coreFull) {
        core.execute(work);
      }
      return !coreFull;
    }

    @Override
    public void execute(Runnable work) {
      core.execute(work);
    }
  }

  /** The status of a failed call and the error detail from its trailer. */
  record Failure(Status.Code status, ErrorDetail detail, String description) {
    static Failure of(Throwable thrown) {
      Metadata trailers = Objects.requireNonNull(Status.trailersFromThrowable(thrown));
      Status status = Status.fromThrowable(thrown);
      ErrorDetail detail = trailers.get(GrpcErrors.DETAIL);
      return new Failure(
          status.getCode(),
          detail == null ? ErrorDetail.getDefaultInstance() : detail,
          String.valueOf(status.getDescription()));
    }
  }

  static Failure failure(ThrowingCallable call) {
    return Failure.of(catchThrowableOfType(StatusRuntimeException.class, call));
  }

  /**
   * Asserts that the call fails with INVALID_ARGUMENT for the given field, and that no command was
   * submitted.
   */
  void assertInvalid(String field, ThrowingCallable call) {
    Failure failure = failure(call);
    assertThat(failure.status()).as(field).isEqualTo(Status.Code.INVALID_ARGUMENT);
    assertThat(failure.detail().getField()).isEqualTo(field);
    assertThat(failure.description()).startsWith(field + ": ");
    assertThat(failure.detail().getMessage()).isNotEmpty();
    assertThat(api.submitted).isEmpty();
  }
}
