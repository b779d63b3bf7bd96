package io.baton.coordinator.rpc.load;

import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.proto.v1.ErrorCode;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Lets a client learn why its request cannot be parsed. gRPC parses a request before any
 * interceptor sees it, and reports every exception as {@code UNKNOWN}. So the parser returns an
 * {@link Unreadable} in place of the request, for which {@link AdmittedCall} fails the call.
 */
public final class RequestParsing {
  /** Stands in for a request that cannot be parsed. */
  record Unreadable(StatusRuntimeException error) {}

  private RequestParsing() {}

  /** Returns the service with such parsers. Its server must have a {@link CallAdmission}. */
  public static ServerServiceDefinition explaining(ServerServiceDefinition service) {
    ServiceDescriptor.Builder descriptor =
        ServiceDescriptor.newBuilder(service.getServiceDescriptor().getName())
            .setSchemaDescriptor(service.getServiceDescriptor().getSchemaDescriptor());
    List<ServerMethodDefinition<?, ?>> methods = new ArrayList<>();
    service.getMethods().forEach(method -> methods.add(withParser(method)));
    methods.forEach(method -> descriptor.addMethod(method.getMethodDescriptor()));
    ServerServiceDefinition.Builder explaining =
        ServerServiceDefinition.builder(descriptor.build());
    methods.forEach(explaining::addMethod);
    return explaining.build();
  }

  private static <Q, A> ServerMethodDefinition<Q, A> withParser(
      ServerMethodDefinition<Q, A> method) {
    MethodDescriptor<Q, A> plain = method.getMethodDescriptor();
    return ServerMethodDefinition.create(
        plain.toBuilder(new Parser<>(plain.getRequestMarshaller()), plain.getResponseMarshaller())
            .build(),
        method.getServerCallHandler());
  }

  private record Parser<Q>(MethodDescriptor.Marshaller<Q> plain)
      implements MethodDescriptor.Marshaller<Q> {
    @Override
    public InputStream stream(Q request) {
      return plain.stream(request);
    }

    @Override
    @SuppressWarnings("unchecked") // only generic code sees the value before AdmittedCall does
    public Q parse(InputStream bytes) {
      try {
        return plain.parse(bytes);
      } catch (StatusRuntimeException failure) {
        return (Q) new Unreadable(explain(failure.getStatus()));
      }
    }
  }

  private static StatusRuntimeException explain(Status failure) {
    boolean tooLarge = failure.getCode() == Status.Code.RESOURCE_EXHAUSTED;
    Throwable cause = failure.getCause();
    String reason = cause == null ? failure.getDescription() : cause.getMessage();
    return GrpcErrors.of(
        GrpcErrors.detail(
            tooLarge ? ErrorCode.ERROR_CODE_LIMIT : ErrorCode.ERROR_CODE_INVALID,
            "",
            "cannot read the request: " + Objects.toString(reason, "it is not a valid message")));
  }
}
