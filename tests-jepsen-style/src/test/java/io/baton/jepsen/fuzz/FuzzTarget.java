package io.baton.jepsen.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.util.function.Function;

/**
 * A decoder or a way into a port, and what it is given. Several threads use it at once.
 *
 * @param name those of one name are counted together
 * @param share of all messages, beside the shares of the others
 */
public record FuzzTarget(String name, int share, Function<Mutator, byte[]> input, Reader reader) {
  private static final int USUAL_SHARE = 20;

  /** Takes input or refuses it. Whatever it throws is a fault. */
  public interface Reader {
    boolean takes(byte[] input) throws Exception;
  }

  /** Returns or throws. */
  public interface Decoder<T> {
    void decode(T input) throws Exception;
  }

  /** One that says whether it takes its input. */
  public static FuzzTarget of(String name, Function<Mutator, byte[]> input, Reader reader) {
    return new FuzzTarget(name, USUAL_SHARE, input, reader);
  }

  /** A decoder of bytes. */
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

  /** A decoder of texts like these. */
  public static FuzzTarget ofText(String name, Decoder<String> decoder, String... samples) {
    return ofBytes(name, m -> m.text(samples), bytes -> decoder.decode(new String(bytes, UTF_8)));
  }

  /** A decoder of what Protobuf has parsed. */
  @SuppressWarnings("unchecked") // a message's parser makes its own type
  public static <M extends Message> FuzzTarget ofMessage(String name, M type, Decoder<M> decoder) {
    return ofBytes(
            name,
            m -> m.message(type),
            bytes -> decoder.decode((M) type.getParserForType().parseFrom(bytes)))
        .refusingWith(InvalidProtocolBufferException.class);
  }

  /** The same, which may throw that. */
  public FuzzTarget refusingWith(Class<? extends Exception> refusal) {
    return new FuzzTarget(
        name,
        share,
        input,
        bytes -> {
          try {
            return reader.takes(bytes);
          } catch (Exception e) {
            if (refusal.isInstance(e)) {
              return false;
            }
            throw e;
          }
        });
  }

  /** The same with another share than {@value #USUAL_SHARE}: less for what is slow. */
  public FuzzTarget withShare(int other) {
    return new FuzzTarget(name, other, input, reader);
  }
}
