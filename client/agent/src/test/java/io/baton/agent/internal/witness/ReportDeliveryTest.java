package io.baton.agent.internal.witness;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.ReportCrashRequest;
import io.baton.proto.v1.ReportCrashResponse;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.tls.Tokens;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the witness's own HTTP/2 client against a real gRPC server. */
@Timeout(60)
final class ReportDeliveryTest extends SessionServiceGrpc.SessionServiceImplBase {
  private final String secret = Tokens.create();
  private final AtomicInteger calls = new AtomicInteger();
  private final Server server =
      NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
          .addService(this)
          .build()
          .start();
  private final String address = "127.0.0.1:" + server.getPort();

  ReportDeliveryTest() throws IOException {}

  @AfterEach
  void stop() {
    server.shutdownNow();
  }

  /** Fails the first call, asks for a retry of the second, and accepts the third. */
  @Override
  public void reportCrash(ReportCrashRequest request, StreamObserver<ReportCrashResponse> out) {
    int call = calls.incrementAndGet();
    boolean known = request.getSecret().equals(secret);
    if (call == 1) {
      out.onError(Status.UNAVAILABLE.asException());
    } else {
      out.onNext(
          ReportCrashResponse.newBuilder()
              .setRetry(known && call == 2)
              .setAccepted(known && call > 2)
              .build());
      out.onCompleted();
    }
  }

  @Test
  void aReportIsRetriedUntilOneCoordinatorAcceptsIt() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      assertThat(
              ReportDelivery.deliver(
                  List.of("127.0.0.1:" + silent.getLocalPort(), address), secret))
          .isTrue();
    }
  }

  @Test
  void anIgnoredReportIsNotRepeated() throws Exception {
    assertThat(ReportDelivery.deliver(List.of(address), "unknown")).isFalse();
    assertThat(calls).hasValue(2);
  }
}
