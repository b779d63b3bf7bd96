package io.baton.coordinator.rpc;

import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.ErrorDetail;
import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Rejects calls until the coordinator has started. This is needed because the API port opens before
 * the Raft log does.
 */
final class StartupInterceptor implements ServerInterceptor {
  private static final String STARTING =
      "this coordinator is starting and did not execute the request; retry, or try another"
          + " coordinator";

  private volatile boolean open;
  private volatile Supplier<Optional<String>> waitingReason = Optional::empty;

  void setWaitingReason(Supplier<Optional<String>> source) {
    waitingReason = source;
  }

  void open() {
    open = true;
  }

  ServerServiceDefinition guard(BindableService service) {
    return ServerInterceptors.intercept(service, this);
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    if (open) {
      return next.startCall(call, headers);
    }
    Optional<String> reason = waitingReason.get();
    ErrorDetail starting =
        GrpcErrors.detail(ErrorCode.ERROR_CODE_NOT_LEADER, "", reason.orElse(STARTING)).toBuilder()
            .setAwaitsCluster(reason.isPresent())
            .build();
    GrpcErrors.close(call, GrpcErrors.of(starting));
    return new ServerCall.Listener<>() {};
  }
}
