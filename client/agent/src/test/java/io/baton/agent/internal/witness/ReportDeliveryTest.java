package io.baton.agent.internal.witness;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.ReportCrashRequest;
import io.baton.proto.v1.ReportCrashResponse;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.tls.Dialer;
import io.baton.tls.Tokens;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the witness's own HTTP/2 client against a real gRPC server. */
@Timeout(60)
final class ReportDeliveryTest extends SessionServiceGrpc.SessionServiceImplBase {
  private final String secret = Tokens.create();
  private final AtomicInteger calls = new AtomicInteger();
  private final List<String> secrets = new CopyOnWriteArrayList<>();
  private final List<String> relayHeaders = new CopyOnWriteArrayList<>();
  private final Server server =
      NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
          .addService(this)
          .intercept(
              new ServerInterceptor() {
                @Override
                public <Q, A> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                  relayHeaders.add(headers.get(Dialer.RELAY));
                  return next.startCall(call, headers);
                }
              })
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
    secrets.add(request.getSecret());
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
  void retriesAskForARelay() throws Exception {
    assertThat(ReportDelivery.deliver(List.of(address), secret)).isTrue();
    assertThat(relayHeaders).endsWith("true", "true");
  }

  @ParameterizedTest(name = "resident: {0}")
  @ValueSource(booleans = {false, true})
  @EnabledOnOs(OS.LINUX)
  void theWitnessDeliversTheLatestReportOfEachSlotThatWasNotWithdrawn(boolean resident)
      throws Exception {
    Process shell = WitnessLauncher.start("", resident);
    try (Writer input = shell.outputWriter()) {
      input.write("0 " + reportOfADeadProcess("replaced") + "\n");
      input.write("1 " + reportOfADeadProcess("withdrawn") + "\n");
      input.write("0 " + reportOfADeadProcess(secret) + "\n1\n");
      input.write("2 " + reportOfADeadProcess("cut off before the end of its line"));
    }

    assertThat(shell.waitFor()).isZero();
    assertThat(secrets).contains(secret).isSubsetOf(secret, RouteCheck.SECRET);
  }

  private String reportOfADeadProcess(String itsSecret) throws IOException {
    WatchedProcess self = WatchedProcess.current();
    WatchedProcess dead = new WatchedProcess(self.bootId(), self.namespace(), "999999999", "1");
    Registration member = new Registration(itsSecret, "m", dead, "", List.of(address));
    return new PendingReport(member, "", 0, PendingReport.NO_SESSION).encode();
  }

  @Test
  void anIgnoredReportIsNotRepeated() throws Exception {
    assertThat(ReportDelivery.deliver(List.of(address), "unknown")).isFalse();
    assertThat(calls).hasValue(2);
  }
}
