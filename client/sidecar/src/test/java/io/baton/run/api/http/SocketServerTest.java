package io.baton.run.api.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.baton.run.os.ThisProcess;
import io.baton.run.os.UnixSocket;
import java.io.IOException;
import java.net.SocketException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
@Timeout(60)
final class SocketServerTest {
  private static final String LAST = " HTTP/1.1\r\nConnection: close\r\n\r\n";

  private final BlockingQueue<Exchange> held = new LinkedBlockingQueue<>();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private Path path;
  private UnixSocket listener;
  private SocketServer server;

  /** Echoes the path and the caller's PID, and leaves requests for /hold to the test. */
  private final class Echo implements SocketServer.Caller {
    private final int pid;

    Echo(UnixSocket.Peer peer) {
      pid = peer.pid();
    }

    @Override
    public boolean isCommand() {
      return true;
    }

    @Override
    public void serve(Exchange exchange) {
      if (exchange.request().path().equals("/hold")) {
        held.add(exchange);
      } else {
        JsonObject body = new JsonObject();
        body.addProperty("path", exchange.request().path());
        body.addProperty("pid", pid);
        exchange.respond(body);
      }
    }
  }

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    path = directory.resolve("socket");
    listener = UnixSocket.listen(path);
    server =
        new SocketServer(
            listener, new SocketServer.Limits(8, Duration.ofSeconds(1)), Echo::new, log::add);
  }

  @AfterEach
  void stop() {
    server.close();
    listener.close();
    assertThat(log).isEmpty();
  }

  @Test
  void pipelinedRequestsAreAnsweredInOrderForAKnownProcess() throws Exception {
    String emptyBody = "POST /a+%2F%C3%A4 HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n";
    SocketChannel client = send("POST /hold HTTP/1.1\r\n\r\n" + emptyBody + "GET /last" + LAST);

    held.take().respondNoContent();

    assertThat(readAll(client))
        .containsSubsequence(
            "204 No Content", "\"/a+/\u00e4\",\"pid\":" + ThisProcess.PID, "/last");
  }

  static Stream<Arguments> badRequests() {
    return Stream.of(
        Arguments.of("hello\r\n\r\n", "400", "bad-request"),
        Arguments.of("GET /%zz" + LAST, "400", "bad-request"),
        Arguments.of("GET /\u00e4" + LAST, "400", "bad-request"),
        Arguments.of("GET / HTTP/1.1\r\nContent-Length: many\r\n\r\n", "400", "bad-request"),
        Arguments.of("GET /" + "x".repeat(9_000), "431", "too-large"),
        Arguments.of("GET / HTTP/1.1\r\n" + "A: b\r\n".repeat(3_000), "431", "too-large"),
        Arguments.of(
            "POST / HTTP/1.1\r\nContent-Length: 9999999999\r\n\r\n", "413", "body-not-allowed"),
        Arguments.of(
            "POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nx\r\n",
            "413",
            "body-not-allowed"),
        Arguments.of("GET / HTTP/1.1\r\n\r\nGET / HTTP/1.1\r\nHost: b\r\n", "408", "timeout"));
  }

  @ParameterizedTest(name = "{index}: {1}")
  @MethodSource("badRequests")
  void aBadRequestGetsAnErrorAndEndsItsConnection(String request, String status, String code)
      throws IOException {
    assertThat(readAll(send(request)))
        .containsSubsequence("HTTP/1.1 " + status, "{\"error\":\"" + code + "\",\"message\":\"");
  }

  @Test
  void aClientThatDoesNotReadDelaysNobodyAndLosesNothing() throws Exception {
    SocketChannel slow = send("GET /hold" + LAST);
    Exchange exchange = held.take();
    String large = "x".repeat(1_000_000);

    JsonObject line = new JsonObject();
    line.addProperty("large", large);
    assertThat(exchange.send(line)).isTrue();
    assertThat(readAll(send("GET /other" + LAST))).contains("/other");
    assertThat(exchange.isBacklogged()).isTrue();
    exchange.endStream();

    assertThat(readAll(slow).endsWith(large + "\"}\n")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aStreamKnowsWhetherItsFirstLineWasRead(boolean read) throws Exception {
    SocketChannel client = send("POST /hold" + LAST);
    Exchange exchange = held.take();
    CompletableFuture<Boolean> unread = new CompletableFuture<>();
    exchange.whenClosed(() -> unread.complete(exchange.wasFirstLineUnread()));
    exchange.send(new JsonObject());

    client.read(ByteBuffer.allocate(read ? 4_096 : 20));
    client.close();

    assertThat(unread.get()).isEqualTo(!read);
  }

  private SocketChannel send(String text) throws IOException {
    SocketChannel client = SocketChannel.open(UnixDomainSocketAddress.of(path));
    client.write(ISO_8859_1.encode(text));
    return client;
  }

  private static String readAll(SocketChannel client) throws IOException {
    ByteBuffer received = ByteBuffer.allocate(2_000_000);
    try (client) {
      while (client.read(received) >= 0) {
        assertThat(received.hasRemaining()).isTrue();
      }
    } catch (SocketException reset) {
      // The server has not read the rest of a bad request.
    }
    return UTF_8.decode(received.flip()).toString();
  }
}
