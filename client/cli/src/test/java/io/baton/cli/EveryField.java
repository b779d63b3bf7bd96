package io.baton.cli;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.WatchServiceGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A fake coordinator that responds to every request with all fields of the response set to minimal
 * values. A stream sends one response for each alternative of a oneof, and then fails.
 */
final class EveryField implements AutoCloseable {
  private final Server server;
  private final UnaryOperator<String> textByField;

  EveryField() throws IOException {
    this(field -> "");
  }

  /** Creates a coordinator that responds with the given text in its string fields. */
  EveryField(UnaryOperator<String> textByField) throws IOException {
    this.textByField = textByField;
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(service(AccessServiceGrpc.getServiceDescriptor()))
            .addService(service(AdminServiceGrpc.getServiceDescriptor()))
            .addService(service(WatchServiceGrpc.getServiceDescriptor()))
            .build()
            .start();
  }

  String address() {
    return "127.0.0.1:" + server.getPort();
  }

  @Override
  public void close() {
    server.shutdownNow();
  }

  private ServerServiceDefinition service(ServiceDescriptor descriptor) {
    ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(descriptor);
    for (MethodDescriptor<?, ?> method : descriptor.getMethods()) {
      add(service, method);
    }
    return service.build();
  }

  private <Q, A> void add(ServerServiceDefinition.Builder service, MethodDescriptor<Q, A> method) {
    PrototypeMarshaller<A> marshaller = (PrototypeMarshaller<A>) method.getResponseMarshaller();
    Message prototype = (Message) marshaller.getMessagePrototype();
    @SuppressWarnings("unchecked")
    List<A> responses = (List<A>) responses(prototype);
    service.addMethod(
        method,
        method.getType() == MethodType.UNARY
            ? ServerCalls.asyncUnaryCall((request, out) -> unary(responses.get(0), out))
            : ServerCalls.asyncServerStreamingCall((request, out) -> stream(responses, out)));
  }

  private static <A> void unary(A response, StreamObserver<A> out) {
    out.onNext(response);
    out.onCompleted();
  }

  /** Sends the responses, then fails with an error that the CLI does not retry. */
  private static <A> void stream(List<A> responses, StreamObserver<A> out) {
    responses.forEach(out::onNext);
    out.onError(Status.PERMISSION_DENIED.asRuntimeException());
  }

  /**
   * Returns one filled message per alternative of the prototype's oneof, or a single message if it
   * has no oneof.
   */
  private List<Message> responses(Message prototype) {
    Descriptor type = prototype.getDescriptorForType();
    List<Message> responses = new ArrayList<>();
    for (FieldDescriptor choice : type.getFields()) {
      if (choice.getRealContainingOneof() != null) {
        Message.Builder response = prototype.newBuilderForType();
        fill(response, choice);
        responses.add(fillCommonFields(response));
      }
    }
    return responses.isEmpty()
        ? List.of(fillCommonFields(prototype.newBuilderForType()))
        : responses;
  }

  private Message fillCommonFields(Message.Builder response) {
    for (FieldDescriptor field : response.getDescriptorForType().getFields()) {
      if (field.getRealContainingOneof() == null) {
        fill(response, field);
      }
    }
    return response.build();
  }

  private void fill(Message.Builder response, FieldDescriptor field) {
    List<?> values =
        field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
            ? responses(response.newBuilderForField(field).build())
            : List.of(minimalValue(field));
    if (field.isRepeated()) {
      values.forEach(value -> response.addRepeatedField(field, value));
    } else {
      response.setField(field, values.get(0));
    }
  }

  private Object minimalValue(FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case INT -> 0;
      // Events without a revision would be dropped as already seen.
      case LONG -> field.getName().equals("revision") ? 1L : 0L;
      case DOUBLE -> 0.0;
      case BOOLEAN -> false;
      case ENUM -> field.getEnumType().getValues().get(0);
      case STRING -> text(field.getName());
      default -> throw new IllegalStateException("no value for " + field);
    };
  }

  private String text(String field) {
    return switch (field) {
      // The CLI checks that the coordinator supports the features that it needs.
      case "features" -> "whole-specs";
      case "group" -> "g";
      // The CLI would connect to these addresses.
      case "api_address", "http_address", "raft_address" -> "";
      // A page token would make the CLI request pages forever.
      default -> field.equals("next") ? "" : textByField.apply(field);
    };
  }
}
