package io.baton.operator.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.HelloRequest;
import io.baton.tls.HostPort;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Status;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class CallFailureTest {
  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void anHttp1ResponseSuggestsTheApiPort() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String address = "127.0.0.1:" + server.getLocalPort();
      ManagedChannel channel = ManagedChannelBuilder.forTarget(address).usePlaintext().build();
      var call = AdminServiceGrpc.newFutureStub(channel).hello(HelloRequest.getDefaultInstance());
      try (Socket client = server.accept()) {
        assertThat(client.getInputStream().read()).as("the HTTP/2 preface").isEqualTo('P');
        client
            .getOutputStream()
            .write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.UTF_8));
        Status status = Status.fromThrowable(Assertions.catchThrowable(call::get));

        assertThat(CallFailure.of(HostPort.parse(address), status, null, false).message())
            .contains("use a coordinator's API port");
      } finally {
        channel.shutdownNow();
      }
    }
  }
}
