package io.baton.jepsen.clients;

import io.baton.jepsen.machine.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Sends five requests a second to one web server, and retries none. Thread-safe. */
final class WebClient implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 10_000;

  private final InetSocketAddress server;
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final AtomicInteger responses = new AtomicInteger();
  private final List<String> failures = new CopyOnWriteArrayList<>();

  WebClient(InetSocketAddress server) {
    this.server = server;
    Future<?> _ = thread.scheduleWithFixedDelay(this::request, 0, 200, TimeUnit.MILLISECONDS);
  }

  private void request() {
    try (Socket socket = new Socket()) {
      socket.connect(server, TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      String reply = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      if (!reply.endsWith("\r\n\r\nok")) {
        throw new IOException("unexpected response: " + reply);
      }
      responses.incrementAndGet();
    } catch (IOException e) {
      failures.add(Instant.now() + " " + server + ": " + e);
    }
  }

  /** Waits for the response to a request that is sent after this call has begun. */
  void awaitResponse() throws InterruptedException {
    int count = responses.get() + 2;
    Await.until("a response of " + server, Duration.ofMinutes(2), () -> responses.get() >= count);
  }

  /** Returns the requests that have failed since the previous call. */
  List<String> takeFailures() {
    List<String> taken = List.copyOf(failures);
    failures.removeAll(taken);
    return taken;
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
