package io.baton.jepsen.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * Sends mutated bytes to a loopback port. Each input uses its own connection, which the server must
 * close.
 */
final class RawPort {
  private static final int FRAME_HEADER_BYTES = 9;
  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int RST_STREAM = 3;
  private static final int SETTINGS = 4;
  private static final int GOAWAY = 7;
  private static final int END_STREAM = 1;
  private static final int END_HEADERS = 4;

  private RawPort() {}

  /**
   * Returns a target that sends mutated HTTP requests for the given pages. A request counts as
   * accepted if its status is 200.
   */
  static FuzzTarget http(String name, PortClient client, int port, String... pages) {
    String[] requests =
        Stream.of(pages)
            .flatMap(page ->
                Stream.of(
                    "GET " + page + " HTTP/1.1\r\nHost: localhost\r\n\r\n",
                    "HEAD http://localhost" + page + " HTTP/1.0\r\nContent-Length: 2\r\n\r\n{}",
                    "POST "
                        + page
                        + " HTTP/1.1\r\n"
                        + "Transfer-Encoding: chunked\r\n\r\n"
                        + "2\r\n"
                        + "{}\r\n"
                        + "0\r\n\r\n"))
            .toArray(String[]::new);
    return FuzzTarget.of(name, m -> m.text(requests), bytes -> isOk(exchange(client, port, bytes)));
  }

  /** Returns whether a valid request for the page gets status 200. */
  static boolean serves(int port, String page) {
    try {
      return isOk(
          exchange(PortClient.PLAIN, port, ("GET " + page + " HTTP/1.0\r\n\r\n").getBytes(UTF_8)));
    } catch (IOException notListening) {
      return false;
    }
  }

  /**
   * Returns a target that mutates the HTTP/2 frames of an empty call of the given method. An input
   * counts as accepted if the server responds without a reset.
   */
  static FuzzTarget grpc(String name, PortClient client, int port, String method) {
    ByteBuffer call =
        ByteBuffer.allocate(512).put("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(UTF_8));
    frame(call, SETTINGS, 0, "\0\4\0\1\0\0");
    frame(
        call,
        HEADERS,
        END_HEADERS,
        header(":method", "POST")
            + header(":scheme", "http")
            + header(":path", "/" + method)
            + header(":authority", "localhost")
            + header("content-type", "application/grpc")
            + header("te", "trailers")
            + header("grpc-timeout", "5S"));
    frame(call, DATA, END_STREAM, "\0".repeat(5));
    byte[] sample = Arrays.copyOf(call.array(), call.position());
    return FuzzTarget.of(
        name, m -> m.bytes(sample), bytes -> !isReset(exchange(client, port, bytes)));
  }

  /**
   * Returns a target that sends mutated TLS ClientHello messages. A message counts as accepted if
   * the server continues the handshake.
   */
  static FuzzTarget clientHellos(String name, int port) {
    return FuzzTarget.of(
        name,
        ClientHellos::mutated,
        bytes -> {
          byte[] response = exchange(PortClient.PLAIN, port, bytes);
          return response.length > 0 && response[0] == ClientHellos.HANDSHAKE;
        });
  }

  private static String header(String name, String value) {
    return "\0" + (char) name.length() + name + (char) value.length() + value;
  }

  private static void frame(ByteBuffer to, int type, int flags, String payload) {
    to.putInt(payload.length() << 8 | type)
        .put((byte) flags)
        .putInt(type == SETTINGS ? 0 : 1)
        .put(payload.getBytes(ISO_8859_1));
  }

  private static boolean isOk(byte[] response) {
    return new String(response, ISO_8859_1).startsWith("HTTP/1.1 200");
  }

  private static boolean isReset(byte[] response) {
    int offset = 0;
    while (offset + FRAME_HEADER_BYTES <= response.length) {
      if (response[offset + 3] == GOAWAY || response[offset + 3] == RST_STREAM) {
        return true;
      }
      offset += FRAME_HEADER_BYTES + (ByteBuffer.wrap(response).getInt(offset) >>> 8);
    }
    return offset == 0;
  }

  private static byte[] exchange(PortClient client, int port, byte[] bytes) throws IOException {
    try (Socket socket = client.sockets().createSocket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(3 * (int) FuzzCampaign.TIMEOUT.toMillis());
      try {
        if (socket instanceof SSLSocket tls) {
          SSLParameters parameters = tls.getSSLParameters();
          parameters.setApplicationProtocols(new String[] {"http/1.1", "h2"});
          tls.setSSLParameters(parameters);
          tls.setTcpNoDelay(true);
          tls.startHandshake();
        }
        socket.getOutputStream().write(bytes);
        socket.shutdownOutput();
        return socket.getInputStream().readAllBytes();
      } catch (SocketException | SSLException reset) {
        return new byte[0];
      }
    }
  }
}
