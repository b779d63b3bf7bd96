package io.baton.jepsen.outage;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Repeats requests in the background, retries none, and records each failure. */
final class Clients implements AutoCloseable {
  static final int TIMEOUT_MILLIS = 10_000;

  /** Has a thread for each client, so that one that waits delays no other. */
  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(16);

  @FunctionalInterface
  interface Request {
    void send() throws IOException, SQLException;
  }

  void repeat(Duration interval, Journal journal, String target, Request request) {
    Runnable attempt =
        () -> {
          try {
            request.send();
          } catch (IOException | SQLException | RuntimeException e) {
            if (!threads.isShutdown()) {
              journal.append(System.currentTimeMillis(), Journal.FAILED + " " + target + ": " + e);
            }
          }
        };
    var _ = threads.scheduleWithFixedDelay(attempt, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Sends a GET request on a new connection, and returns the body if the status is 200. */
  static String get(String host, int port, String path) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      String request = "GET " + path + " HTTP/1.1\r\nHost: service\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (!response.matches("(?s)HTTP/1\\.[01] 200 .*\r\n\r\n.*")) {
        throw new IOException("GET " + path + " returned \"" + response.replace('\r', ' ') + "\"");
      }
      return response.substring(response.indexOf("\r\n\r\n") + 4);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
