package io.baton.coordinator.raft.peer;

import io.baton.internal.v1.RelayFrame;
import io.baton.internal.v1.RelayGrpc;
import io.grpc.Attributes;
import io.grpc.ServerCallHandler;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import javax.net.ssl.SSLSession;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Serves the tunnels of relayed calls on the Raft port. Followers reach a leader there even if its
 * API port is cut off, and clients cannot get in. Ratis shades gRPC, so this class only translates
 * between the two copies of its API. Thread-safe.
 */
public final class RelayService {
  private volatile @Nullable ServerCallHandler<RelayFrame, RelayFrame> handler;

  /** Sets the handler of the tunnels. It runs on event loops, so it must not block. */
  public void serve(ServerCallHandler<RelayFrame, RelayFrame> tunnels) {
    handler = tunnels;
  }

  ServerServiceDefinition definition() {
    MethodDescriptor<RelayFrame, RelayFrame> method =
        MethodDescriptor.newBuilder(new FrameMarshaller(), new FrameMarshaller())
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .setFullMethodName(RelayGrpc.getTunnelMethod().getFullMethodName())
            .build();
    return ServerServiceDefinition.builder(RelayGrpc.SERVICE_NAME)
        .addMethod(method, (call, headers) -> start(call))
        .build();
  }

  private ServerCall.Listener<RelayFrame> start(ServerCall<RelayFrame, RelayFrame> call) {
    ServerCallHandler<RelayFrame, RelayFrame> tunnels = handler;
    if (tunnels == null) {
      call.close(Status.UNIMPLEMENTED, new Metadata());
      return new ServerCall.Listener<>() {};
    }
    return new ShadedListener(tunnels.startCall(new UnshadedCall(call), new io.grpc.Metadata()));
  }

  private static final class FrameMarshaller implements MethodDescriptor.Marshaller<RelayFrame> {
    @Override
    public InputStream stream(RelayFrame frame) {
      return new ByteArrayInputStream(frame.toByteArray());
    }

    @Override
    public RelayFrame parse(InputStream bytes) {
      return RelayGrpc.getTunnelMethod().parseRequest(bytes);
    }
  }

  /** A tunnel has no metadata of its own, so none is translated. */
  private static final class UnshadedCall extends io.grpc.ServerCall<RelayFrame, RelayFrame> {
    private final ServerCall<RelayFrame, RelayFrame> call;

    UnshadedCall(ServerCall<RelayFrame, RelayFrame> call) {
      this.call = call;
    }

    @Override
    public void request(int frames) {
      call.request(frames);
    }

    @Override
    public void sendHeaders(io.grpc.Metadata headers) {
      call.sendHeaders(new Metadata());
    }

    @Override
    public void sendMessage(RelayFrame frame) {
      call.sendMessage(frame);
    }

    @Override
    public void close(io.grpc.Status status, io.grpc.Metadata trailers) {
      call.close(
          Status.fromCodeValue(status.getCode().value()).withDescription(status.getDescription()),
          new Metadata());
    }

    @Override
    public boolean isReady() {
      return call.isReady();
    }

    @Override
    public boolean isCancelled() {
      return call.isCancelled();
    }

    @Override
    public Attributes getAttributes() {
      SSLSession tls = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
      return tls == null
          ? Attributes.EMPTY
          : Attributes.newBuilder().set(io.grpc.Grpc.TRANSPORT_ATTR_SSL_SESSION, tls).build();
    }

    @Override
    public io.grpc.MethodDescriptor<RelayFrame, RelayFrame> getMethodDescriptor() {
      return RelayGrpc.getTunnelMethod();
    }
  }

  private static final class ShadedListener extends ServerCall.Listener<RelayFrame> {
    private final io.grpc.ServerCall.Listener<RelayFrame> listener;

    ShadedListener(io.grpc.ServerCall.Listener<RelayFrame> listener) {
      this.listener = listener;
    }

    @Override
    public void onMessage(RelayFrame frame) {
      listener.onMessage(frame);
    }

    @Override
    public void onHalfClose() {
      listener.onHalfClose();
    }

    @Override
    public void onReady() {
      listener.onReady();
    }

    @Override
    public void onCancel() {
      listener.onCancel();
    }

    @Override
    public void onComplete() {
      listener.onComplete();
    }
  }
}
