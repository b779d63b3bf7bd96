package io.baton.agent.health;

import io.baton.agent.ReportableException;
import io.baton.agent.internal.base.FailureText;
import io.baton.agent.internal.grpc.StatusText;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.lang.ref.Cleaner;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A check that uses the gRPC health checking protocol. It reuses one connection across runs, which
 * closes when it has been idle for a while. Thread-safe.
 */
final class GrpcCheck implements Check {
  private static final int IDLE_SECONDS = 30;

  /**
   * Shuts down the channels of garbage-collected checks, because a {@link Check} has no close
   * method.
   */
  private static final Cleaner CLEANER = Cleaner.create();

  private final String address;
  private final HealthCheckRequest request;
  private @Nullable Connection connection;

  /**
   * A channel that stays open across runs.
   *
   * @param cleanable shuts the channel down
   */
  private record Connection(ManagedChannel channel, Cleaner.Cleanable cleanable) {}

  GrpcCheck(String address, String service) {
    this.address = address;
    this.request = HealthCheckRequest.newBuilder().setService(service).build();
  }

  @Override
  public void run() throws IOException {
    Connection current = connection();
    try {
      ServingStatus status =
          HealthGrpc.newBlockingStub(current.channel()).check(request).getStatus();
      if (status != ServingStatus.SERVING) {
        throw new ReportableException(address + " reports " + status);
      }
    } catch (StatusRuntimeException e) {
      // Reconnect immediately on the next run, because this connection may be silently broken.
      discard(current);
      Exception status = FailureText.asCause(StatusText.of(e.getStatus()));
      if (e.getCause() instanceof IOException noResponse) {
        noResponse.setStackTrace(new StackTraceElement[0]);
        status.initCause(noResponse);
      }
      throw new ReportableException(address + ": " + e.getStatus().getCode(), status);
    }
  }

  private synchronized Connection connection() throws IOException {
    Connection current = connection;
    if (current == null) {
      ManagedChannel opened =
          NettyChannelBuilder.forTarget(target())
              .usePlaintext()
              .proxyDetector(server -> null)
              .idleTimeout(IDLE_SECONDS, TimeUnit.SECONDS)
              .build();
      current = new Connection(opened, CLEANER.register(this, opened::shutdownNow));
      connection = current;
    }
    return current;
  }

  private synchronized void discard(Connection failed) {
    failed.cleanable().clean();
    if (failed.equals(connection)) {
      connection = null;
    }
  }

  /**
   * Returns the target with an explicit scheme, because a host name such as "unix" would otherwise
   * be taken for one. The brackets of an IPv6 address are escaped.
   */
  private String target() throws IOException {
    try {
      return new URI("dns", "", "/" + address, null).toString();
    } catch (URISyntaxException e) {
      throw new ReportableException(address + " is not a valid host:port", e);
    }
  }
}
