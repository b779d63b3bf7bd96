package io.baton.coordinator.rpc.admin;

import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.rpc.auth.AccessRule;
import io.baton.coordinator.rpc.codec.InvalidRequestException;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.function.Function;

/** Declares one method of the admin service: who may call it, and how it is served. */
record AdminCall<Q, A>(MethodDescriptor<Q, A> method, AccessRule<Q> access, Handler<Q, A> handler) {
  /**
   * Decodes a request on a gRPC thread, and queues its work for the core thread. It must not block.
   * An {@link InvalidRequestException} fails the call.
   */
  interface Handler<Q, A> {
    void serve(AdminBackend backend, Q request, StreamObserver<A> out);
  }

  /** Declares a call that submits one command, and responds once the command has been applied. */
  static <Q, A> AdminCall<Q, A> command(
      MethodDescriptor<Q, A> method,
      AccessRule<Q> access,
      Function<Q, CommandRequest> decode,
      Function<Outcome.Applied, A> response) {
    return new AdminCall<>(
        method,
        access,
        (backend, request, out) -> backend.submit(decode.apply(request), response, out));
  }

  ServerMethodDefinition<Q, A> bind(AdminBackend backend) {
    return ServerMethodDefinition.create(
        method,
        ServerCalls.asyncUnaryCall((request, out) -> {
          try {
            handler.serve(backend, request, out);
          } catch (InvalidRequestException invalid) {
            out.onError(GrpcErrors.of(invalid));
          }
        }));
  }
}
