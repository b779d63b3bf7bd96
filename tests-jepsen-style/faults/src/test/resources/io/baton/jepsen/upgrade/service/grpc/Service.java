package service;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** A service that runs a server and a client with its own version of gRPC. */
public final class Service {
  private Service() {}

  public static void main(String[] args) throws Exception {
    Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(new HealthStatusManager().getHealthService())
            .build()
            .start();
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("localhost", server.getPort()).usePlaintext().build();
    HealthCheckRequest whole = HealthCheckRequest.getDefaultInstance();
    ServingStatus status = HealthGrpc.newBlockingStub(channel).check(whole).getStatus();
    if (status != ServingStatus.SERVING) {
      throw new IllegalStateException("the service's own gRPC health check returned " + status);
    }
    Member.run(args);
  }
}
