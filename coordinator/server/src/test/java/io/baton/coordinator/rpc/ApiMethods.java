package io.baton.coordinator.rpc;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.baton.internal.v1.ExtensionVotesGrpc;
import io.baton.internal.v1.PeerGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists the gRPC methods in the protocol files, and generates requests for them. */
public final class ApiMethods {
  private ApiMethods() {}

  public static boolean isGroup(String field) {
    return field.matches(".*(\\.groups?|GroupRequest\\.name|GroupToApply\\.name)");
  }

  /** Returns one request for each string field at any depth, in which only that field is set. */
  public static Map<String, Message> requests(Message empty, String text) {
    Map<String, Message> requests = new TreeMap<>();
    for (FieldDescriptor field : empty.getDescriptorForType().getFields()) {
      Map<String, ?> values = Map.of();
      if (field.getJavaType() == FieldDescriptor.JavaType.STRING) {
        values = Map.of("", text);
      } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && !field.isMapField()) {
        values = requests(empty.toBuilder().newBuilderForField(field).build(), text);
      }
      values.forEach((path, value) ->
          requests.put(
              "/" + field.getFullName() + path,
              empty.toBuilder()
                  .setField(field, field.isRepeated() ? List.of(value) : value)
                  .build()));
    }
    return requests;
  }

  public static Message prototype(MethodDescriptor<?, ?> method) {
    return (Message)
        ((MethodDescriptor.PrototypeMarshaller<?>) method.getRequestMarshaller())
            .getMessagePrototype();
  }

  public static List<MethodDescriptor<?, ?>> methods() throws Exception {
    List<MethodDescriptor<?, ?>> methods =
        new ArrayList<>(PeerGrpc.getServiceDescriptor().getMethods());
    methods.addAll(ExtensionVotesGrpc.getServiceDescriptor().getMethods());
    try (Stream<Path> files = Files.list(Path.of("../../proto/src/main/protobuf/baton/v1"))) {
      for (Path file : files.toList()) {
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
}
