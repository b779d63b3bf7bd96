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

/**
 * A fake coordinator that responds to every request with all fields of the response set to minimal
 * values. A stream sends one response for each alternative of a oneof, and then fails.
 */
final class EveryField implements AutoCloseable {
  private final Server server;

  EveryField() throws IOException {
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

  private static ServerServiceDefinition service(ServiceDescriptor descriptor) {
    ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(descriptor);
    for (MethodDescriptor<?, ?> method : descriptor.getMethods()) {
      add(service, method);
    }
    return service.build();
  }

  private static <Q, A> void add(
      ServerServiceDefinition.Builder service, MethodDescriptor<Q, A> method) {
    PrototypeMarshaller<A> marshaller = (PrototypeMarshaller<A>) method.getResponseMarshaller();
    Message prototype = (Message) marshaller.getMessagePrototype();
    @SuppressWarnings("unchecked")
    List<A> answers = (List<A>) answers(prototype);
    service.addMethod(
        method,
        method.getType() == MethodType.UNARY
            ? ServerCalls.asyncUnaryCall((question, out) -> unary(answers.get(0), out))
            : ServerCalls.asyncServerStreamingCall((question, out) -> stream(answers, out)));
  }

  private static <A> void unary(A answer, StreamObserver<A> out) {
    out.onNext(answer);
    out.onCompleted();
  }

  /** Sends the responses, then fails with an error that the CLI does not retry. */
  private static <A> void stream(List<A> answers, StreamObserver<A> out) {
    answers.forEach(out::onNext);
    out.onError(Status.PERMISSION_DENIED.asRuntimeException());
  }

  /**
   * Returns one filled message per alternative of the prototype's oneof, or a single message if it
   * has no oneof.
   */
  private static List<Message> answers(Message prototype) {
    Descriptor type = prototype.getDescriptorForType();
    List<Message> answers = new ArrayList<>();
    for (FieldDescriptor choice : type.getFields()) {
      if (choice.getRealContainingOneof() != null) {
        Message.Builder answer = prototype.newBuilderForType();
        fill(answer, choice);
        answers.add(common(answer));
      }
    }
    return answers.isEmpty() ? List.of(common(prototype.newBuilderForType())) : answers;
  }

  private static Message common(Message.Builder answer) {
    for (FieldDescriptor field : answer.getDescriptorForType().getFields()) {
      if (field.getRealContainingOneof() == null) {
        fill(answer, field);
      }
    }
    return answer.build();
  }

  private static void fill(Message.Builder answer, FieldDescriptor field) {
    List<?> values =
        field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
            ? answers(answer.newBuilderForField(field).build())
            : List.of(least(field));
    if (field.isRepeated()) {
      values.forEach(value -> answer.addRepeatedField(field, value));
    } else {
      answer.setField(field, values.get(0));
    }
  }

  private static Object least(FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case INT -> 0;
      // Events without a revision would be dropped as already seen.
      case LONG -> field.getName().equals("revision") ? 1L : 0L;
      case BOOLEAN -> false;
      case ENUM -> field.getEnumType().getValues().get(0);
      case STRING -> text(field.getName());
      default -> throw new IllegalStateException("no value for " + field);
    };
  }

  private static String text(String field) {
    return switch (field) {
      // The CLI checks that the coordinator supports the features that it needs.
      case "features" -> "whole-specs";
      case "group" -> "g";
      default -> "";
    };
  }
}
