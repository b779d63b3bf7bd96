package io.baton.agent.internal.witness;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * Calls {@code SessionService.ReportCrash} over plaintext HTTP/2, without a gRPC library, which
 * would take more memory than the rest of the witness. The request is a single write. The
 * response's headers are not decoded, because only a successful call has a response message.
 *
 * <p>The secret is revealed only after the death, so it needs no TLS. A private protocol would not
 * be usable from other languages.
 */
final class ReportCall {
  private static final int TIMEOUT_MILLIS = 2_000;
  private static final int MAX_FRAME_BYTES = 16_384;
  private static final int MAX_FRAMES = 64;

  // Frame types and flags of RFC 9113.
  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int RST_STREAM = 3;
  private static final int SETTINGS = 4;
  private static final int END_STREAM = 1;
  private static final int ACK = 1;
  private static final int END_HEADERS = 4;

  /** The size of the compression flag and the length that precede a gRPC message. */
  private static final int PREFIX_BYTES = 5;

  // Protobuf tags.
  private static final int SECRET_TAG = 0x0a;
  private static final int ACCEPTED_TAG = 0x08;
  private static final int RETRY_TAG = 0x10;

  /** The longest string whose length takes one byte in both HPACK and protobuf. */
  private static final int MAX_STRING_BYTES = 126;

  /** A coordinator's response. */
  enum Result {
    ACCEPTED,
    RETRY,
    IGNORED
  }

  private ReportCall() {}

  /**
   * Sends the secret to the coordinator at {@code host:port}, on a new connection.
   *
   * @param relay whether a follower should pass the report to the leader
   */
  static Result send(String address, String secret, boolean relay) throws IOException {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(resolve(address), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write(request(address, secret, relay));
      return decode(readResponse(socket));
    }
  }

  private static InetSocketAddress resolve(String address) throws IOException {
    int colon = address.lastIndexOf(':');
    try {
      return new InetSocketAddress(
          address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IOException("the address is not host:port", e);
    }
  }

  private static byte[] request(String address, String secret, boolean relay) throws IOException {
    ByteArrayOutputStream headers = new ByteArrayOutputStream();
    writeHeader(headers, ":method", "POST");
    writeHeader(headers, ":scheme", "http");
    writeHeader(headers, ":path", "/baton.v1.SessionService/ReportCrash");
    writeHeader(headers, ":authority", address.length() <= MAX_STRING_BYTES ? address : "baton");
    writeHeader(headers, "content-type", "application/grpc");
    writeHeader(headers, "te", "trailers");
    if (relay) {
      writeHeader(headers, "baton-relay", "true");
    }

    ByteArrayOutputStream message = new ByteArrayOutputStream();
    message.write(new byte[] {0, 0, 0, 0, (byte) (secret.length() + 2), SECRET_TAG});
    writeString(message, secret);

    ByteArrayOutputStream request = new ByteArrayOutputStream();
    request.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    request.write(frame(SETTINGS, 0, 0, new byte[0]));
    request.write(frame(HEADERS, END_HEADERS, 1, headers.toByteArray()));
    request.write(frame(DATA, END_STREAM, 1, message.toByteArray()));
    return request.toByteArray();
  }

  private static void writeHeader(OutputStream out, String name, String value) throws IOException {
    out.write(0); // a literal field without indexing
    writeString(out, name);
    writeString(out, value);
  }

  private static void writeString(OutputStream out, String text) throws IOException {
    out.write(text.length());
    out.write(text.getBytes(StandardCharsets.US_ASCII));
  }

  private static byte[] frame(int type, int flags, int stream, byte[] payload) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeInt((payload.length << 8) | type);
    out.write(flags);
    out.writeInt(stream);
    out.write(payload);
    return bytes.toByteArray();
  }

  private static byte[] readResponse(Socket socket) throws IOException {
    DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 512));
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    for (int i = 0; i < MAX_FRAMES; i++) {
      int lengthAndType = in.readInt();
      int length = lengthAndType >>> 8;
      int type = lengthAndType & 0xff;
      if (length + body.size() > MAX_FRAME_BYTES) {
        break;
      }
      int flags = in.readUnsignedByte();
      in.skipNBytes(Integer.BYTES); // the stream's id; there is only one stream
      byte[] payload = new byte[length];
      in.readFully(payload);
      if (type == DATA) {
        body.write(payload);
      } else if (type == SETTINGS && (flags & ACK) == 0) {
        socket.getOutputStream().write(frame(SETTINGS, ACK, 0, new byte[0]));
      } else if (type == RST_STREAM || (type == HEADERS && (flags & END_STREAM) != 0)) {
        return body.toByteArray();
      }
    }
    throw new IOException("the response is not plaintext gRPC");
  }

  private static Result decode(byte[] body) throws IOException {
    if (body.length < PREFIX_BYTES) {
      throw new IOException("the call failed; the coordinator is starting or overloaded");
    }
    int tag = body.length == PREFIX_BYTES ? 0 : body[PREFIX_BYTES];
    return switch (tag) {
      case ACCEPTED_TAG -> Result.ACCEPTED;
      case RETRY_TAG -> Result.RETRY;
      default -> Result.IGNORED;
    };
  }
}
