package io.baton.jepsen.fuzz;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Builds plausible messages of any type from its descriptor, so a new field or command needs no
 * sample of its own.
 */
final class Samples {
  /**
   * There are only a few names, so that one message often refers to something that another has
   * created.
   */
  private static final List<String> NAMES = List.of("orders", "reports", "n1");

  private static final int SAMPLES_PER_TYPE = 300;
  private static final Map<Descriptor, List<Message>> CACHE = new ConcurrentHashMap<>();

  private Samples() {}

  /**
   * Returns cached samples of the type, because building a message takes longer than decoding it.
   * Thread-safe.
   */
  static List<Message> cached(Message type) {
    return CACHE.computeIfAbsent(
        type.getDescriptorForType(),
        key ->
            IntStream.range(0, SAMPLES_PER_TYPE)
                .mapToObj(seed -> of(type, new Mutator(seed)))
                .toList());
  }

  static Message of(Message type, Mutator random) {
    Message.Builder builder = type.newBuilderForType();
    // A spec with all of its fields set is almost never valid.
    boolean sparse = type.getDescriptorForType().getFullName().equals("baton.v1.GroupSpec");
    for (FieldDescriptor field : type.getDescriptorForType().getFields()) {
      if (field.isRepeated()) {
        builder.addRepeatedField(field, value(builder, field, random));
      } else if (field.getRealContainingOneof() == null && (!sparse || random.oneIn(5))) {
        builder.setField(field, value(builder, field, random));
      }
    }
    for (var choice : type.getDescriptorForType().getRealOneofs()) {
      FieldDescriptor field = random.oneOf(choice.getFields());
      builder.setField(field, value(builder, field, random));
    }
    return builder.build();
  }

  static Object value(Message.Builder parent, FieldDescriptor field, Mutator random) {
    return switch (field.getJavaType()) {
      case MESSAGE -> of(parent.newBuilderForField(field).getDefaultInstanceForType(), random);
      case STRING -> text(field.getName(), random);
      case INT -> (int) number(field.getName(), random);
      case LONG -> number(field.getName(), random);
      case BOOLEAN -> random.oneIn(3);
      case BYTE_STRING -> ByteString.copyFromUtf8("as long as UUIDs");
      case ENUM -> {
        List<EnumValueDescriptor> all = field.getEnumType().getValues();
        yield random.oneOf(all.subList(Math.min(1, all.size() - 1), all.size()));
      }
      case FLOAT, DOUBLE -> field.getDefaultValue();
    };
  }

  private static String text(String field, Mutator random) {
    return switch (field) {
      case "client" -> new UUID(0, random.nextInt(Integer.MAX_VALUE)).toString();
      case "cluster_id", "type_name", "service" -> "";
      case "url" -> "http://127.0.0.1:1/health";
      default -> field.endsWith("address") ? "127.0.0.1:1" : random.oneOf(NAMES);
    };
  }

  private static long number(String field, Mutator random) {
    return switch (field) {
      case "renewal", "slot", "if_revision", "answered_below" -> 0;
      case "protocol_min" -> 1;
      case "session" -> random.nextInt(2);
      default ->
          field.endsWith("millis") ? 1_000L * (1 + random.nextInt(5)) : 1 + random.nextInt(2);
    };
  }
}
