package io.baton.jepsen.fuzz;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/**
 * Generates mutated TLS ClientHello messages. On the same JDK, the same seed produces the same
 * bytes.
 */
final class ClientHellos {
  /** The first byte of a TLS handshake record. */
  static final byte HANDSHAKE = 22;

  private static final int RECORD_HEADER_BYTES = 5;
  private static final int HEADER_BYTES = RECORD_HEADER_BYTES + 4;
  private static final List<byte[]> SAMPLES =
      List.of(
          sample("TLSv1.3", "h2"),
          sample("TLSv1.3", "http/1.1"),
          sample("TLSv1.2", "h2"),
          sample("TLSv1.2"));

  private ClientHellos() {}

  /**
   * Returns a mutated ClientHello. In half of the messages the outer length fields are corrected,
   * because otherwise the server would only wait for more bytes.
   */
  static byte[] mutated(Mutator mutator) {
    byte[] hello = mutator.bytes(mutator.oneOf(SAMPLES));
    if (hello.length >= HEADER_BYTES && mutator.oneIn(2)) {
      ByteBuffer.wrap(hello)
          .putShort(RECORD_HEADER_BYTES - Short.BYTES, (short) (hello.length - RECORD_HEADER_BYTES))
          .putShort(HEADER_BYTES - Short.BYTES, (short) (hello.length - HEADER_BYTES));
    }
    return hello;
  }

  private static byte[] sample(String version, String... protocols) {
    try {
      SecureRandom repeatable = SecureRandom.getInstance("SHA1PRNG");
      repeatable.setSeed(1);
      SSLContext context = SSLContext.getInstance(version);
      context.init(null, null, repeatable);
      SSLEngine engine = context.createSSLEngine();
      engine.setUseClientMode(true);
      SSLParameters parameters = engine.getSSLParameters();
      parameters.setApplicationProtocols(protocols);
      parameters.setServerNames(List.of(new SNIHostName("localhost")));
      engine.setSSLParameters(parameters);
      ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
      engine.wrap(ByteBuffer.allocate(0), hello);
      return Arrays.copyOf(hello.array(), hello.position());
    } catch (GeneralSecurityException | SSLException e) {
      throw new IllegalStateException(e);
    }
  }
}
