package io.baton.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Reads certificates, keys and tokens with a size limit, so that a wrong file cannot fill the heap.
 */
public final class CredentialFiles {
  /** Several times the size of an operating system's bundle of public CAs. */
  static final int MAX_PEM_KIB = 1024;

  /** A token is sent in a header, and gRPC limits all headers of a request to 8 KiB. */
  static final int MAX_TOKEN_KIB = 4;

  private CredentialFiles() {}

  /**
   * Returns the text of a file with certificates or a key, without its byte order mark.
   *
   * @throws NoSuchFileException if the file does not exist
   * @throws IOException if the file is unreadable, not text, or larger than 1 MiB; the message
   *     names the file
   */
  public static String readPem(Path file) throws IOException {
    return read(file, MAX_PEM_KIB);
  }

  static String read(Path file, int limitKib) throws IOException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(limitKib * 1024 + 1);
    } catch (NoSuchFileException e) {
      throw e;
    } catch (IOException e) {
      throw new IOException("cannot read " + file + ": " + e, e);
    }
    if (bytes.length > limitKib * 1024) {
      throw new IOException(file + ": the file is larger than the limit of " + limitKib + " KiB");
    }
    // Decoding is not strict, because the text around PEM blocks may be in any encoding.
    String text = new String(bytes, UTF_8);
    if (text.indexOf('\0') >= 0) {
      throw new IOException(
          file
              + ": the file is UTF-16 or binary; save it as UTF-8 text (for a certificate or key: PEM, not DER)");
    }
    return text.startsWith("\uFEFF") ? text.substring(1) : text;
  }
}
