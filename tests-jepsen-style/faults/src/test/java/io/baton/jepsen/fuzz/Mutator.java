package io.baton.jepsen.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates input that is almost valid, because completely invalid input never gets past the first
 * check. The same seed produces the same input. Not thread-safe.
 */
public final class Mutator {
  private static final int MAX_REPEATS = 2_000;
  private static final List<Long> NUMBERS =
      List.of(
          0L,
          1L,
          -1L,
          2L,
          127L,
          128L,
          999L,
          1_001L,
          16_385L,
          65_536L,
          (1L << 31) - 1,
          1L << 31,
          1L << 32,
          Long.MAX_VALUE / 1_000,
          Long.MAX_VALUE,
          Long.MIN_VALUE);

  /** Tokens that have a special meaning in one of the parsed formats. */
  private static final List<String> TOKENS =
      List.of(
          ("\0| |\t|\n|\r\n|: |- |,|.|..|/|=|%|#|?|'|\"|[|]|{|}|[]|{}|~|\\|\\u|\\U|\\x|---\n|&a |*a |<<: |"
                  + "<<: *a\n|!!int |!|>|${|${A}|${B:-}|e99|FFFFFFFF|\u00e9|\u2212|\ufeff|\ud83d\ude00")
              .split("\\|", -1));

  private final SplittableRandom random;

  Mutator(long seed) {
    random = new SplittableRandom(seed);
  }

  /** Picks one of the samples and mutates it with {@link #bytes}. */
  public byte[] text(String... samples) {
    return bytes(oneOf(List.of(samples)).getBytes(UTF_8));
  }

  /** Returns a copy of the sample with one or a few mutations. */
  public byte[] bytes(byte[] sample) {
    ByteString bytes = ByteString.copyFrom(sample);
    do {
      bytes = mutateOnce(bytes);
    } while (oneIn(3));
    return bytes.toByteArray();
  }

  /**
   * Returns a serialized message of the given type with mutated fields, or sometimes with mutated
   * bytes.
   */
  public byte[] message(Message type) {
    return mutated(oneOf(Samples.cached(type)));
  }

  byte[] mutated(Message sample) {
    Message message = sample;
    if (oneIn(3)) {
      return bytes(message.toByteArray());
    }
    do {
      message = withMutatedField(message);
    } while (oneIn(3));
    return message.toByteArray();
  }

  private ByteString mutateOnce(ByteString bytes) {
    int from = nextInt(bytes.size() + 1);
    int to = Math.min(bytes.size(), from + 1 + nextInt(oneIn(2) ? 2 : 24));
    ByteString head = bytes.substring(0, from);
    ByteString part = bytes.substring(from, to);
    ByteString replacement =
        switch (nextInt(8)) {
          case 0 -> ByteString.EMPTY;
          case 1, 2 -> flipBits(part, oneIn(2) ? 1 << nextInt(8) : 1 + nextInt(255));
          case 3 -> ByteString.copyFromUtf8(oneOf(TOKENS));
          case 4 -> ByteString.copyFromUtf8(oneOf(TOKENS)).concat(part);
          case 5 -> ByteString.copyFromUtf8(oneOf(NUMBERS).toString());
          case 6 -> ByteString.copyFrom(part.toString(ISO_8859_1).repeat(repeats()), ISO_8859_1);
          default -> bytes.substring(nextInt(to + 1), to);
        };
    return oneIn(12) ? head : head.concat(replacement).concat(bytes.substring(to));
  }

  private static ByteString flipBits(ByteString part, int bits) {
    byte[] bytes = part.isEmpty() ? new byte[1] : part.toByteArray();
    bytes[0] ^= (byte) bits;
    return ByteString.copyFrom(bytes);
  }

  private Message withMutatedField(Message message) {
    Message.Builder builder = message.toBuilder();
    List<FieldDescriptor> fields = message.getDescriptorForType().getFields();
    if (fields.isEmpty() || oneIn(20)) {
      var value = UnknownFieldSet.Field.newBuilder().addVarint(oneOf(NUMBERS)).build();
      return message.getDescriptorForType().getOptions().getMapEntry()
          ? message
          : builder
              .setUnknownFields(
                  UnknownFieldSet.newBuilder().addField(1 + nextInt(40), value).build())
              .build();
    }
    FieldDescriptor field = oneOf(fields);
    if (oneIn(8)) {
      return builder.clearField(field).build();
    }
    Object value = mutateValue(Samples.value(builder, field, this));
    if (!field.isRepeated()) {
      return builder.setField(field, value).build();
    }
    for (int i = repeats(); i > 1; i--) {
      builder.addRepeatedField(field, value);
    }
    Message longer = builder.build();
    return longer.getSerializedSize() < 1 << 20 ? longer : message;
  }

  private Object mutateValue(Object value) {
    return switch (value) {
      case Message message -> withMutatedField(message);
      case String text -> new String(text(text), UTF_8);
      case ByteString bytes -> mutateOnce(bytes);
      case EnumValueDescriptor constant ->
          constant.getType().findValueByNumberCreatingIfUnknown(oneOf(NUMBERS).intValue());
      case Integer _ -> oneOf(NUMBERS).intValue();
      default -> value instanceof Long ? oneOf(NUMBERS) : value;
    };
  }

  private int repeats() {
    return 2 + nextInt(oneIn(300) ? MAX_REPEATS : 3);
  }

  int nextInt(int bound) {
    return random.nextInt(bound);
  }

  boolean oneIn(int times) {
    return nextInt(times) == 0;
  }

  <T> T oneOf(List<T> all) {
    return all.get(nextInt(all.size()));
  }
}
