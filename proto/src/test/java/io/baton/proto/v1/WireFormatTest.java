package io.baton.proto.v1;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Verifies that the gRPC API only grows. {@code src/recorded/wire.txt} lists what the last release
 * had. To record a new release, copy {@code target/wire.txt} over that file.
 */
class WireFormatTest {
  private static final Path SOURCES = Path.of("src/main/protobuf/baton/v1");
  private static final Path RELEASED = Path.of("src/recorded/wire.txt");
  private static final Path CURRENT = Path.of("target/wire.txt");

  private final Set<String> wire = new TreeSet<>();

  @Test
  void everyReleasedRpcMessageFieldAndEnumValueIsUnchanged() throws Exception {
    for (FileDescriptor file : files()) {
      file.getServices().forEach(this::service);
      file.getMessageTypes().forEach(this::message);
      file.getEnumTypes().forEach(this::values);
    }
    Files.write(CURRENT, wire);

    assertThat(Files.readAllLines(RELEASED))
        .filteredOn(line -> !wire.contains(line))
        .as("removed or changed since the last release")
        .isEmpty();
  }

  /**
   * Returns the descriptor of each proto file. For example, the generated class {@code Admin} has
   * the descriptor of {@code admin.proto}.
   */
  private static List<FileDescriptor> files() throws IOException, ReflectiveOperationException {
    try (Stream<Path> sources = Files.list(SOURCES)) {
      List<FileDescriptor> files = new ArrayList<>();
      for (Path source : sources.toList()) {
        String name = source.getFileName().toString().replace(".proto", "");
        String outer = name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
        Class<?> type = Class.forName(WireFormatTest.class.getPackageName() + "." + outer);
        // If a message has the file's name, the class is that of the message.
        files.add(((GenericDescriptor) type.getMethod("getDescriptor").invoke(null)).getFile());
      }
      return files;
    }
  }

  private void service(ServiceDescriptor service) {
    for (MethodDescriptor method : service.getMethods()) {
      wire.add(
          "rpc %s(%s%s) returns (%s%s)"
              .formatted(
                  method.getFullName(),
                  method.isClientStreaming() ? "stream " : "",
                  method.getInputType().getFullName(),
                  method.isServerStreaming() ? "stream " : "",
                  method.getOutputType().getFullName()));
    }
  }

  private void message(Descriptor message) {
    wire.add("message " + message.getFullName());
    message.getFields().forEach(this::field);
    message.getNestedTypes().forEach(this::message);
    message.getEnumTypes().forEach(this::values);
  }

  private void field(FieldDescriptor field) {
    OneofDescriptor choice = field.getRealContainingOneof();
    wire.add(
        "field %s = %d: %s%s%s, in JSON %s"
            .formatted(
                field.getFullName(),
                field.getNumber(),
                label(field),
                type(field),
                choice == null ? "" : " of oneof " + choice.getName(),
                field.getJsonName()));
  }

  private static String label(FieldDescriptor field) {
    if (field.isRepeated()) {
      return "repeated ";
    }
    return field.toProto().getProto3Optional() ? "optional " : "";
  }

  private static String type(FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case MESSAGE -> field.getMessageType().getFullName();
      case ENUM -> field.getEnumType().getFullName();
      default -> field.getType().name().toLowerCase(Locale.ROOT);
    };
  }

  private void values(EnumDescriptor type) {
    type.getValues()
        .forEach(v -> wire.add("enum %s = %d".formatted(v.getFullName(), v.getNumber())));
  }
}
