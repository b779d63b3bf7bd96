package io.baton.run.os;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Converts between the kernel's byte strings and Java strings without loss, in any locale.
 *
 * <p>Valid UTF-8 becomes the text that it encodes. Any other byte B becomes the unpaired surrogate
 * U+DC00 + B, which valid UTF-8 never produces, and is restored when the string is encoded.
 */
public final class NativeText {
  private static final int ESCAPE_BASE = 0xDC00;

  private NativeText() {}

  /** Decodes bytes so that {@link #encode} returns the same bytes. */
  public static String decode(byte[] bytes) {
    CharsetDecoder decoder = UTF_8.newDecoder();
    ByteBuffer input = ByteBuffer.wrap(bytes);
    CharBuffer output = CharBuffer.allocate(bytes.length);
    while (decoder.decode(input, output, true).isError()) {
      output.put((char) (ESCAPE_BASE + Byte.toUnsignedInt(input.get())));
    }
    return output.flip().toString();
  }

  /** Encodes text as UTF-8, and restores the bytes that {@link #decode} escaped. */
  public static byte[] encode(String text) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length());
    int pending = 0;
    for (int i = 0; i < text.length(); ) {
      int codePoint = text.codePointAt(i);
      if (codePoint >= ESCAPE_BASE && codePoint <= ESCAPE_BASE + 0xFF) {
        bytes.writeBytes(text.substring(pending, i).getBytes(UTF_8));
        bytes.write(codePoint - ESCAPE_BASE);
        pending = i + 1;
      }
      i += Character.charCount(codePoint);
    }
    bytes.writeBytes(text.substring(pending).getBytes(UTF_8));
    return bytes.toByteArray();
  }

  /** Decodes NUL-terminated strings, the format of {@code /proc/PID/environ}. */
  public static List<String> decodeAll(byte[] bytes) {
    List<String> strings = new ArrayList<>();
    int start = 0;
    for (int i = 0; i < bytes.length; i++) {
      if (bytes[i] == 0) {
        strings.add(decode(Arrays.copyOfRange(bytes, start, i)));
        start = i + 1;
      }
    }
    return strings;
  }

  /**
   * Returns the arguments of {@code main} as the kernel has them. The JVM replaces every byte that
   * is invalid in the locale's encoding.
   */
  public static String[] exactArguments(String[] arguments) throws IOException {
    List<String> all = decodeAll(Files.readAllBytes(Path.of("/proc/self/cmdline")));
    return all.subList(all.size() - arguments.length, all.size()).toArray(new String[0]);
  }

  /** Returns a NUL-terminated C string. */
  static byte[] cString(String text) {
    byte[] bytes = encode(text);
    return Arrays.copyOf(bytes, bytes.length + 1);
  }

  /** Returns a NULL-terminated array of C strings, such as {@code argv}, in one block of memory. */
  static Memory cStrings(List<String> strings) {
    List<byte[]> encoded = new ArrayList<>();
    long next = (strings.size() + 1L) * Native.POINTER_SIZE;
    long size = next;
    for (String string : strings) {
      byte[] bytes = cString(string);
      encoded.add(bytes);
      size += bytes.length;
    }
    Memory block = new Memory(size);
    block.clear();
    long slot = 0;
    for (byte[] bytes : encoded) {
      block.write(next, bytes, 0, bytes.length);
      block.setPointer(slot, block.share(next));
      slot += Native.POINTER_SIZE;
      next += bytes.length;
    }
    return block;
  }
}
