package io.baton.jepsen.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.util.function.Function;

/**
 * A decoder or a port to fuzz, together with the generator of its input. Several threads use a
 * target concurrently.
 *
 * @param name the name in the report; targets with the same name are counted together
 * @param weight the target's weight, which determines its portion of all messages
 */
public record FuzzTarget(String name, int weight, Function<Mutator, byte[]> input, Reader reader) {
  private static final int DEFAULT_WEIGHT = 20;

  /** Consumes an input and returns whether it was accepted. Any exception counts as a failure. */
  public interface Reader {
    boolean accepts(byte[] input) throws Exception;
  }

  /** Decodes an input, and throws an exception if the input is invalid. */
  public interface Decoder<T> {
    void decode(T input) throws Exception;
  }

  /** Creates a target whose reader returns whether it accepts the input. */
  public static FuzzTarget of(String name, Function<Mutator, byte[]> input, Reader reader) {
    return new FuzzTarget(name, DEFAULT_WEIGHT, input, reader);
  }

  /** Creates a target for a decoder of bytes. */
  public static FuzzTarget ofBytes(
      String name, Function<Mutator, byte[]> input, Decoder<byte[]> decoder) {
    return of(
        name,
        input,
        bytes -> {
          decoder.decode(bytes);
          return true;
        });
  }

  /** Creates a target for a decoder of text, which receives mutations of the given samples. */
  public static FuzzTarget ofText(String name, Decoder<String> decoder, String... samples) {
    return ofBytes(name, m -> m.text(samples), bytes -> decoder.decode(new String(bytes, UTF_8)));
  }

  /** Creates a target for a decoder of parsed Protobuf messages of the given type. */
  @SuppressWarnings("unchecked") // a message's parser returns messages of the same type
  public static <M extends Message> FuzzTarget ofMessage(String name, M type, Decoder<M> decoder) {
    return ofBytes(
            name,
            m -> m.message(type),
            bytes -> decoder.decode((M) type.getParserForType().parseFrom(bytes)))
        .rejectingWith(InvalidProtocolBufferException.class);
  }

  /**
   * Returns a copy that treats the given exception as a rejection of the input instead of a
   * failure.
   */
  public FuzzTarget rejectingWith(Class<? extends Exception> rejection) {
    return new FuzzTarget(
        name,
        weight,
        input,
        bytes -> {
          try {
            return reader.accepts(bytes);
          } catch (Exception e) {
            if (rejection.isInstance(e)) {
              return false;
            }
            throw e;
          }
        });
  }

  /**
   * Returns a copy with a weight other than the default of {@value #DEFAULT_WEIGHT}. Slow targets
   * get a lower weight.
   */
  public FuzzTarget withWeight(int newWeight) {
    return new FuzzTarget(name, newWeight, input, reader);
  }
}
