package io.baton.jepsen.replication;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.baton.jepsen.machine.Machine;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** An authenticated RESP2 connection to a Redis server or a sentinel. Not thread-safe. */
final class RedisConnection implements Closeable {
  /** The server has rejected a request. The connection remains usable. */
  static final class ErrorReplyException extends IOException {
    private static final long serialVersionUID = 1;

    ErrorReplyException(String reply) {
      super(reply);
    }

    boolean hasCode(String code) {
      return String.valueOf(getMessage()).startsWith(code + " ");
    }
  }

  private final Socket socket;
  private final DataInputStream input;

  private RedisConnection(Socket socket) throws IOException {
    this.socket = socket;
    this.input = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
  }

  static RedisConnection open(Machine machine, int port, Duration timeout) throws IOException {
    Socket socket = new Socket();
    try {
      socket.setSoTimeout((int) timeout.toMillis());
      socket.connect(new InetSocketAddress(machine.address(), port), (int) timeout.toMillis());
      RedisConnection connection = new RedisConnection(socket);
      connection.request("AUTH", Database.PASSWORD);
      return connection;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Sends a command, and returns the values of the reply, with nested arrays flattened. */
  List<String> request(String... words) throws IOException {
    StringBuilder request = new StringBuilder("*" + words.length + "\r\n");
    for (String word : words) {
      request.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
    }
    socket.getOutputStream().write(request.toString().getBytes(US_ASCII));
    List<String> values = new ArrayList<>();
    readReply(values);
    return values;
  }

  private void readReply(List<String> values) throws IOException {
    int type = input.readUnsignedByte();
    String line = readLine();
    switch (type) {
      case '+', ':' -> values.add(line);
      case '-' -> throw new ErrorReplyException(line);
      case '$' -> {
        int length = Integer.parseInt(line);
        if (length >= 0) {
          values.add(new String(input.readNBytes(length), US_ASCII));
          input.skipNBytes(2);
        }
      }
      case '*' -> {
        for (int i = Integer.parseInt(line); i > 0; i--) {
          readReply(values);
        }
      }
      default -> throw new IOException("unexpected reply: " + (char) type + line);
    }
  }

  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = input.readUnsignedByte(); next != '\n'; next = input.readUnsignedByte()) {
      line.append((char) next);
    }
    return line.toString().stripTrailing();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
