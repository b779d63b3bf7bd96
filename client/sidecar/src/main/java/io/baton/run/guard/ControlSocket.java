package io.baton.run.guard;

import io.baton.run.os.Descriptor;
import io.baton.run.os.NativeText;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One end of the socket between supervisor and guard. Each side sees the end of the input as soon
 * as the other side has died. One thread at a time may write, and one may read.
 */
final class ControlSocket {
  private static final int READ_BYTES = 4_096;

  /**
   * A message with a request id. A request carries its own id, and a response carries the id of its
   * request.
   */
  record Frame(long id, List<String> fields) {}

  private final Descriptor descriptor;
  private final byte[] chunk = new byte[READ_BYTES];
  private ByteBuffer input = ByteBuffer.allocate(0);

  ControlSocket(Descriptor descriptor) {
    this.descriptor = descriptor;
  }

  Descriptor descriptor() {
    return descriptor;
  }

  void write(long id, List<String> fields) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeInt(0);
    out.writeLong(id);
    for (String field : fields) {
      byte[] encoded = NativeText.encode(field);
      out.writeInt(encoded.length);
      out.write(encoded);
    }
    byte[] frame = bytes.toByteArray();
    ByteBuffer.wrap(frame).putInt(frame.length);
    descriptor.write(frame, frame.length);
  }

  /**
   * Reads once, and blocks only if nothing has arrived. The guard must not wait for the rest of a
   * frame, since the supervisor may freeze while it writes one.
   *
   * @return false at the end of the input
   */
  boolean fill() {
    int count;
    try {
      count = descriptor.read(chunk);
    } catch (IOException connectionReset) {
      return false;
    }
    input = ByteBuffer.allocate(input.remaining() + count).put(input).put(chunk, 0, count).flip();
    return count > 0;
  }

  /** Returns the next frame that {@link #fill} has read completely, or null. */
  @Nullable Frame poll() {
    if (input.remaining() < Integer.BYTES || input.remaining() < input.getInt(input.position())) {
      return null;
    }
    int end = input.position() + input.getInt();
    long id = input.getLong();
    List<String> fields = new ArrayList<>();
    while (input.position() < end) {
      byte[] field = new byte[input.getInt()];
      input.get(field);
      fields.add(NativeText.decode(field));
    }
    return new Frame(id, fields);
  }

  /** Waits for the next frame, and returns null at the end of the input. */
  @Nullable Frame take() {
    Frame frame = poll();
    while (frame == null && fill()) {
      frame = poll();
    }
    return frame;
  }
}
