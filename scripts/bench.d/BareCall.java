package clients;

import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.HelloRequest;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;

/** The floor for any gRPC client: one small call to the address in the only argument. */
public final class BareCall {
  private BareCall() {}

  public static void main(String[] arguments) {
    ManagedChannel channel =
        NettyChannelBuilder.forTarget(arguments[0])
            .proxyDetector(target -> null)
            .usePlaintext()
            .build();
    AdminServiceGrpc.newBlockingStub(channel).hello(HelloRequest.getDefaultInstance());
    Runtime.getRuntime().halt(0);
  }
}
