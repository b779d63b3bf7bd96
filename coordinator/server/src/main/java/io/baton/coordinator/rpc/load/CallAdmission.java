package io.baton.coordinator.rpc.load;

import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.service.Ticker;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.BackupServiceGrpc;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.proto.v1.WatchServiceGrpc;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerTransportFilter;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/**
 * Refuses a call if the calls of its kind have used up their part of the heap. Each kind has its
 * own {@link MemoryPool}, so that open watches cannot keep out an operator's command. Sessions,
 * extensions, probes and the calls between coordinators are never refused here.
 *
 * <p>A relayed call counts on the follower, which holds its response until the client reads it.
 * Thread-safe.
 */
public final class CallAdmission extends ServerTransportFilter implements ServerInterceptor {
  /** What an open call occupies in gRPC, in Netty and here, with a small request and response. */
  static final int CALL_BYTES = 4 << 10;

  private static final Attributes.Key<Shares> SHARES = Attributes.Key.create("baton-memory");

  private enum Kind {
    REQUEST,
    WATCH,
    LEADER_WATCH,
    ESSENTIAL
  }

  private record Shares(Map<Kind, MemoryPool.Share> calls, MemoryPool.Share responses) {}

  private final long heapBytes;
  private final Ticker ticker;
  private final Map<Kind, MemoryPool> calls;
  private final MemoryPool responses;

  public CallAdmission(long heapBytes, Ticker ticker) {
    this.heapBytes = heapBytes;
    this.ticker = ticker;
    this.calls =
        Map.of(
            Kind.REQUEST, new MemoryPool(heapBytes / 8),
            Kind.WATCH, new MemoryPool(heapBytes / 6),
            Kind.LEADER_WATCH, new MemoryPool(heapBytes / 8),
            Kind.ESSENTIAL, new MemoryPool(Long.MAX_VALUE));
    this.responses = new MemoryPool(heapBytes / 8);
  }

  /**
   * Returns the limit on the streams of one connection, which is above what the pools admit. It
   * bounds the refused calls, which stay in memory until their errors have been sent.
   */
  public int maxStreamsPerConnection() {
    return Math.clamp(heapBytes / 4 / CALL_BYTES, 1, Integer.MAX_VALUE);
  }

  @Override
  public Attributes transportReady(Attributes attributes) {
    Map<Kind, MemoryPool.Share> shares = new EnumMap<>(Kind.class);
    calls.forEach((kind, pool) -> shares.put(kind, pool.newShare()));
    return attributes.toBuilder().set(SHARES, new Shares(shares, responses.newShare())).build();
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    MethodDescriptor<Q, A> method = call.getMethodDescriptor();
    Kind kind = kindOf(method);
    Shares shares = Objects.requireNonNull(call.getAttributes().get(SHARES));
    MemoryPool.Share share = Objects.requireNonNull(shares.calls().get(kind));
    if (!share.tryAcquire(CALL_BYTES)) {
      GrpcErrors.close(
          call,
          GrpcErrors.overloaded(
              kind == Kind.REQUEST
                  ? "has no memory for more simultaneous requests"
                  : "has no memory for more watches"));
      return new ServerCall.Listener<>() {};
    }
    boolean onlyReads = kind == Kind.WATCH || (kind == Kind.REQUEST && isQuery(method));
    AdmittedCall<Q, A> admitted =
        new AdmittedCall<>(call, share, onlyReads ? shares.responses() : null, ticker);
    // gRPC cancels the context of every call that ends, for whatever reason.
    Context.current().addListener(_ -> admitted.release(), Runnable::run);
    if (kind == Kind.WATCH || kind == Kind.LEADER_WATCH) {
      // gRPC's default of 32 KB would queue thousands of heartbeats, at many times their size.
      call.setOnReadyThreshold(1);
    }
    return admitted.wrapListener(next.startCall(admitted, headers));
  }

  private static Kind kindOf(MethodDescriptor<?, ?> method) {
    return switch (String.valueOf(method.getServiceName())) {
      case AdminServiceGrpc.SERVICE_NAME,
          AccessServiceGrpc.SERVICE_NAME,
          BackupServiceGrpc.SERVICE_NAME ->
          Kind.REQUEST;
      case WatchServiceGrpc.SERVICE_NAME -> Kind.WATCH;
      case SessionServiceGrpc.SERVICE_NAME ->
          method.getType() == MethodDescriptor.MethodType.SERVER_STREAMING
              ? Kind.LEADER_WATCH
              : Kind.ESSENTIAL;
      default -> Kind.ESSENTIAL;
    };
  }

  /** By the API's convention, methods with these names change nothing. */
  private static boolean isQuery(MethodDescriptor<?, ?> method) {
    String name = String.valueOf(method.getBareMethodName());
    return name.startsWith("Get") || name.startsWith("List");
  }
}
