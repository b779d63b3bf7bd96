package io.baton.jepsen.coordinators;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.Open;
import io.baton.proto.v1.RequestId;
import io.baton.proto.v1.TransferLeadershipRequest;
import io.baton.proto.v1.WatchRequest;
import io.baton.testing.Checkout;
import io.baton.tls.Dialer;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A call of any method of the gRPC API, which asks for a relay. */
record AnyCall(MethodDescriptor<?, ?> method, Message request) {
  /**
   * The first response, or the error.
   *
   * @param status "OK", or the error's code and description
   */
  record Result(String status, String response, boolean relayed) {}

  /** Returns the methods of all services in the protocol files. */
  static List<MethodDescriptor<?, ?>> methods() throws Exception {
    List<MethodDescriptor<?, ?>> methods = new ArrayList<>();
    try (Stream<Path> files =
        Files.list(Checkout.root().resolve("proto/src/main/protobuf/baton/v1"))) {
      for (Path file : files.sorted().toList()) {
        Matcher service = Pattern.compile("(?m)^service (\\w+)").matcher(Files.readString(file));
        while (service.find()) {
          Class<?> stubs = Class.forName("io.baton.proto.v1." + service.group(1) + "Grpc");
          methods.addAll(
              ((ServiceDescriptor) stubs.getMethod("getServiceDescriptor").invoke(null))
                  .getMethods());
        }
      }
    }
    return methods;
  }

  /** Returns a call about the named thing. It has a request ID, so repeating it changes nothing. */
  static AnyCall about(MethodDescriptor<?, ?> method, String name) {
    var marshaller = (MethodDescriptor.PrototypeMarshaller<?>) method.getRequestMarshaller();
    Message.Builder request = ((Message) marshaller.getMessagePrototype()).toBuilder();
    for (FieldDescriptor field : request.getDescriptorForType().getFields()) {
      Object empty = request.getField(field);
      if (empty instanceof RequestId) {
        request.setField(
            field,
            RequestId.newBuilder().setClient(UUID.randomUUID().toString()).setSequence(1).build());
      } else if (empty instanceof String
          && (field.getName().matches("group|name|secret")
              || request instanceof TransferLeadershipRequest.Builder)) {
        request.setField(field, name);
      }
    }
    if (request instanceof WatchRequest.Builder watch) {
      watch.setFromRevision(1);
    } else if (request instanceof AgentMessage.Builder message) {
      message.setOpen(
          Open.newBuilder()
              .setProtocolMin(1)
              .setProtocolMax(1)
              .setAgentId(UUID.randomUUID().toString())
              .setStreamNumber(1)
              .setSession(1));
    }
    return new AnyCall(method, request.build());
  }

  Result on(Channel channel) {
    return call(channel, method);
  }

  private <Q, A> Result call(Channel channel, MethodDescriptor<Q, A> typed) {
    CompletableFuture<Result> result = new CompletableFuture<>();
    ClientCall<Q, A> call =
        channel.newCall(typed, CallOptions.DEFAULT.withDeadlineAfter(Coordinators.TIMEOUT));
    Metadata asking = new Metadata();
    asking.put(Dialer.RELAY, "true");
    call.start(
        new ClientCall.Listener<>() {
          private boolean relayed;

          @Override
          public void onHeaders(Metadata headers) {
            relayed = headers.containsKey(Dialer.RELAYED);
          }

          @Override
          public void onMessage(A response) {
            result.complete(new Result("OK", response.toString(), relayed));
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            result.complete(
                new Result(
                    status.getCode() + ": " + status.getDescription(),
                    "",
                    trailers.containsKey(Dialer.RELAYED)));
          }
        },
        asking);
    call.request(1);
    call.sendMessage(typed.parseRequest(request.toByteString().newInput()));
    if (typed.getType().clientSendsOneMessage()) {
      call.halfClose();
    }
    Result first = result.join();
    call.cancel("the first response is enough", null);
    return first;
  }
}
