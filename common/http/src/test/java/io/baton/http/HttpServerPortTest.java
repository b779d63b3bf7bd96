package io.baton.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the HTTP server with slow clients, clients that use another protocol, and too many clients.
 */
@Timeout(60)
@Tag("slow")
class HttpServerPortTest {
  private static final byte[] TLS_HELLO = {0x16, 0x03, 0x01, 0x02, 0x00, 0x01, 0x00, 0x01};

  private static final int TIMEOUT_MILLIS = 20_000;

  private final List<Socket> sockets = new ArrayList<>();

  @AfterEach
  void closeSockets() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  private static HttpServerPort open(Duration limit) throws IOException {
    return new HttpServerPort(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        limit,
        PageAuthorizer.NONE,
        (method, uri) -> new HttpServerPort.JsonResponse(200, method + " " + uri.getPath()));
  }

  private Socket send(HttpServerPort port, byte[] bytes) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port.portNumber());
    sockets.add(socket);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.getOutputStream().write(bytes);
    return socket;
  }

  private Socket send(HttpServerPort port, String text) throws IOException {
    return send(port, text.getBytes(StandardCharsets.US_ASCII));
  }

  /** Reads from the socket until the server closes it. */
  private static String readResponse(Socket socket) throws IOException {
    return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
  }

  @Test
  void incompleteRequestsDoNotBlockOtherClients() throws IOException {
    try (HttpServerPort port = open(Duration.ofHours(1))) {
      for (int i = 0; i < 2 * HttpServerPort.MAX_CONNECTIONS; i++) {
        send(port, i % 2 == 0 ? "GET /health HT" : "");
      }

      assertThat(readResponse(send(port, "GET /health HTTP/1.1\r\nHost: n1\r\n\r\n")))
          .startsWith("HTTP/1.1 200 OK\r\n")
          .endsWith("\r\n\r\nGET /health");
      assertThat(readResponse(sockets.get(0))).as("the oldest connection was evicted").isEmpty();
    }
  }

  @Test
  void anIncompleteRequestTimesOut() throws IOException {
    try (HttpServerPort port = open(Duration.ofMillis(50))) {
      assertThat(readResponse(send(port, "GET /health HTTP/1.1\r\n"))).isEmpty();
    }
  }

  @Test
  void aTlsClientGetsAPlainHttpError() throws IOException {
    try (HttpServerPort port = open(Duration.ofHours(1))) {
      assertThat(readResponse(send(port, TLS_HELLO)))
          .startsWith("HTTP/1.1 400 Bad Request\r\n")
          .contains("this port serves plain HTTP, not HTTPS");
    }
  }

  @Test
  void anAsynchronousRouteDoesNotBlockOtherClients() throws Exception {
    CompletableFuture<RouteRequest> received = new CompletableFuture<>();
    CompletableFuture<RouteResponse> later = new CompletableFuture<>();
    try (HttpServerPort port = open(Duration.ofHours(1))) {
      port.route(
          "/slow",
          request -> {
            received.complete(request);
            return later;
          });
      Socket waiting =
          send(port, "POST /slow/one HTTP/1.1\r\nAccept: a\r\nContent-Length: 2\r\n\r\nhi");
      assertThat(received.get().header("ACCEPT")).isEqualTo("a");
      assertThat(received.get().body()).isEqualTo("hi");
      assertThat(readResponse(send(port, "GET /slower HTTP/1.1\r\n\r\n"))).endsWith("GET /slower");

      later.complete(
          RouteResponse.of(201, "text/plain", new byte[] {'o', 'k'}).withHeader("X-More", "1"));
      assertThat(readResponse(waiting))
          .startsWith("HTTP/1.1 201 ")
          .contains("content-type: text/plain\r\n", "x-more: 1\r\n")
          .endsWith("\r\n\r\nok");
    }
  }

  @Test
  void aFailingRouteReturns500AndAnOversizedBodyReturns413() throws IOException {
    try (HttpServerPort port = open(Duration.ofHours(1))) {
      port.route("/broken", request -> CompletableFuture.failedFuture(new IOException()));
      int size = RequestHandler.MAX_BODY_BYTES + 1;
      String large = "POST /broken HTTP/1.1\r\nContent-Length: " + size + "\r\n\r\n";

      assertThat(readResponse(send(port, "GET /broken HTTP/1.1\r\n\r\n")))
          .startsWith("HTTP/1.1 500 ");
      assertThat(readResponse(send(port, large + "x".repeat(size)))).startsWith("HTTP/1.1 413 ");
    }
  }

  private static BlockingQueue<ResponseStream> streaming(HttpServerPort port) {
    BlockingQueue<ResponseStream> opened = new LinkedBlockingQueue<>();
    port.route(
        "/stream",
        request ->
            CompletableFuture.completedFuture(RouteResponse.stream("text/plain", opened::add)));
    return opened;
  }

  private static boolean write(ResponseStream stream, String text) {
    return stream.write(text).toCompletableFuture().join();
  }

  @Test
  void streamsAreLimitedSeparatelyFromOtherConnections() throws Exception {
    try (HttpServerPort port = open(Duration.ofHours(1))) {
      BlockingQueue<ResponseStream> opened = streaming(port);
      List<ResponseStream> streams = new ArrayList<>();
      for (int i = 0; i < HttpServerPort.MAX_STREAMS; i++) {
        send(port, "GET /stream HTTP/1.1\r\n\r\n");
        streams.add(opened.take());
      }
      assertThat(readResponse(send(port, "GET /stream HTTP/1.1\r\n\r\n")))
          .startsWith("HTTP/1.1 503 ");
      assertThat(write(opened.take(), "over the limit")).isFalse();
      for (int i = 0; i <= HttpServerPort.MAX_CONNECTIONS; i++) {
        send(port, "");
      }
      assertThat(readResponse(send(port, "GET /health HTTP/1.1\r\n\r\n")))
          .startsWith("HTTP/1.1 200 ");

      assertThat(write(streams.get(0), "still there")).isTrue();
      streams.get(0).end();
      assertThat(readResponse(sockets.get(0))).startsWith("HTTP/1.1 200 ").endsWith("still there");
      send(port, "GET /stream HTTP/1.1\r\n\r\n");
      assertThat(write(opened.take(), "replacement")).isTrue();
    }
  }

  @Test
  void closesAStreamThatTheClientDoesNotRead() throws Exception {
    try (HttpServerPort port = open(Duration.ofSeconds(1))) {
      BlockingQueue<ResponseStream> opened = streaming(port);
      ResponseStream stream = null;
      while (stream
          == null) { // on a slow machine, the time limit may pass before the server responds
        send(port, "GET /stream HTTP/1.1\r\n\r\n");
        stream = opened.poll(1, TimeUnit.SECONDS);
      }
      CountDownLatch ended = new CountDownLatch(1);
      stream.onClose(ended::countDown);
      int megabytes = 0;
      while (write(stream, "x".repeat(1 << 20))) {
        megabytes++;
      }

      ended.await();
      assertThat(megabytes).as("megabytes held in the socket buffers").isLessThan(100);
    }
  }

  @Test
  void requestsBehindAnOpenStreamCostNoMemory() throws Exception {
    byte[] requests = "GET / HTTP/1.1\r\n\r\n".repeat(50_000).getBytes(StandardCharsets.US_ASCII);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    try (HttpServerPort port = open(Duration.ofHours(1))) {
      BlockingQueue<ResponseStream> opened = streaming(port);
      Socket client = send(port, "GET /stream HTTP/1.1\r\n\r\n");
      ResponseStream stream = opened.take();
      long[] servers =
          Stream.of(threads.dumpAllThreads(false, false))
              .filter(thread -> thread.getThreadName().startsWith("baton-http"))
              .mapToLong(ThreadInfo::getThreadId)
              .toArray();
      assertThat(servers).isNotEmpty();
      long before = LongStream.of(threads.getThreadAllocatedBytes(servers)).max().orElseThrow();

      for (int i = 0; i < 50; i++) {
        client.getOutputStream().write(requests);
      }

      assertThat(
              LongStream.of(threads.getThreadAllocatedBytes(servers)).max().orElseThrow() - before)
          .as("bytes allocated for 45 MB of requests")
          .isLessThan(20_000_000);
      assertThat(write(stream, "still there")).isTrue();
    }
  }

  @Test
  void aHeadThatIsTooLargeOrInvalidIsRefusedAtOnce() throws IOException {
    try (HttpServerPort port = open(Duration.ofHours(1))) {
      String large = "x".repeat(100_000);
      assertThat(readResponse(send(port, "GET / HTTP/1.1\r\nCookie: " + large + "\r\n\r\n")))
          .startsWith("HTTP/1.1 431 ")
          .contains("16 KB");
      assertThat(readResponse(send(port, "GET /" + large + " HTTP/1.1\r\n\r\n")))
          .startsWith("HTTP/1.1 414 ");
      assertThat(readResponse(send(port, "GET / HTTP/1.1\r\nContent-Length: x\r\n\r\n")))
          .startsWith("HTTP/1.1 400 ");
    }
  }

  @Test
  void malformedHttpIsABadRequest() throws IOException {
    try (HttpServerPort port = open(Duration.ofHours(1))) {
      assertThat(readResponse(send(port, "what is this\r\n\r\n"))).startsWith("HTTP/1.1 400 ");
      assertThat(readResponse(send(port, "GET ^ HTTP/1.1\r\n\r\n"))).startsWith("HTTP/1.1 400 ");
    }
  }
}
