package io.baton.agent.internal.port;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.runtime.SharedRuntime;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.GetAudienceRequest;
import io.baton.proto.v1.GetAudienceResponse;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that the last access policy stays in effect while the coordinators are unavailable, and is
 * cleared once they deny the agent.
 */
class PortAccessWatchTest {
  private final Queue<StreamObserver<GetAudienceResponse>> calls = new ConcurrentLinkedQueue<>();
  private final SharedRuntime runtime = new SharedRuntime(1);
  private final Server coordinator;
  private final PortAccessWatch watch;
  private StreamObserver<GetAudienceResponse> call;

  PortAccessWatchTest() throws IOException {
    coordinator =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(
                new AccessServiceGrpc.AccessServiceImplBase() {
                  @Override
                  public void getAudience(
                      GetAudienceRequest request, StreamObserver<GetAudienceResponse> out) {
                    calls.add(out);
                  }
                })
            .build()
            .start();
    String address = "127.0.0.1:" + coordinator.getPort();
    watch = new PortAccessWatch(runtime, () -> Optional.of(address));
    call = nextCall();
  }

  @AfterEach
  void stop() {
    runtime.close();
    coordinator.shutdownNow();
  }

  @Test
  void aDenialClearsThePolicyButAnOutageDoesNot() {
    for (Status denial : new Status[] {Status.PERMISSION_DENIED, Status.UNAUTHENTICATED}) {
      respondWithAllowAll();
      fail(Status.UNAVAILABLE);
      assertThat(watch.policy().mayRead("anybody", "web")).isTrue();
      fail(denial);
      assertThat(watch.policy()).isEqualTo(PortAccessPolicy.DENY_ALL);
    }
  }

  @Test
  void ignoresAResponseToARequestSentBeforeADenial() {
    respondWithAllowAll();
    watch.clearIfDenied(Status.PERMISSION_DENIED);
    respondWithAllowAll();
    assertThat(watch.policy()).isEqualTo(PortAccessPolicy.DENY_ALL);
  }

  private void respondWithAllowAll() {
    call.onNext(GetAudienceResponse.newBuilder().setVersion("1").build());
    call.onCompleted();
    call = nextCall();
  }

  private void fail(Status status) {
    call.onError(status.asRuntimeException());
    call = nextCall();
  }

  /**
   * Waits for the next request, which the watch sends only after it has processed the previous
   * response.
   */
  private StreamObserver<GetAudienceResponse> nextCall() {
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(10))
        .until(() -> {
          watch.poll();
          return !calls.isEmpty();
        });
    return calls.remove();
  }
}
