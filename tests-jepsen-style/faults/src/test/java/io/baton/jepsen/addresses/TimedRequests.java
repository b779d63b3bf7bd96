package io.baton.jepsen.addresses;

import io.baton.jepsen.machine.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.CompletionHandler;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Sends HTTP requests to one port at a fixed rate, each on a new connection, without waiting for
 * earlier responses.
 */
public final class TimedRequests implements AutoCloseable {
  private static final byte[] REQUEST =
      "GET / HTTP/1.1\r\nHost: service\r\nConnection: close\r\n\r\n"
          .getBytes(StandardCharsets.US_ASCII);
  private static final String OK_STATUS_LINE = "HTTP/1.1 200 ";

  private final InetSocketAddress address;
  private final ScheduledExecutorService scheduler = new ScheduledThreadPoolExecutor(1);
  private final Phaser inFlight = new Phaser(1);
  private final Queue<Response> responses = new ConcurrentLinkedQueue<>();

  /**
   * The outcome of one request.
   *
   * @param sentNanos the {@link System#nanoTime} at which the request was sent
   */
  private record Response(long sentNanos, long latencyNanos, boolean succeeded) {}

  /**
   * The summary of all requests.
   *
   * @param windowMillis the time from sending the first failed request to sending the last one
   * @param slowestMillis the highest latency of a successful request
   */
  public record Totals(int sent, int failed, double windowMillis, double slowestMillis) {}

  /** Starts sending requests immediately. */
  public TimedRequests(int port, int perSecond) {
    address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    var _ =
        scheduler.scheduleAtFixedRate(
            this::send, 0, TimeUnit.SECONDS.toNanos(1) / perSecond, TimeUnit.NANOSECONDS);
  }

  private void send() {
    long sent = System.nanoTime();
    var _ = inFlight.register();
    try {
      AsynchronousSocketChannel channel = AsynchronousSocketChannel.open();
      channel.connect(address, this, new Exchange(channel, sent));
    } catch (IOException | RuntimeException e) {
      end(sent, false);
    }
  }

  private void end(long sent, boolean succeeded) {
    responses.add(new Response(sent, System.nanoTime() - sent, succeeded));
    var _ = inFlight.arriveAndDeregister();
  }

  /** Sends one request, and reads the response until the server closes the connection. */
  private final class Exchange implements CompletionHandler<Void, Object> {
    private final AsynchronousSocketChannel channel;
    private final long sent;
    private final ByteBuffer response = ByteBuffer.allocate(1_024);
    private final ByteBuffer request = ByteBuffer.wrap(REQUEST);

    Exchange(AsynchronousSocketChannel channel, long sent) {
      this.channel = channel;
      this.sent = sent;
    }

    @Override
    public void completed(Void connected, Object unused) {
      channel.write(request, this, new TransferHandler());
    }

    @Override
    public void failed(Throwable cause, Object unused) {
      finish();
    }

    private void finish() {
      try {
        channel.close();
      } catch (IOException e) {
        // The connection is finished in either case.
      }
      String text = StandardCharsets.US_ASCII.decode(response.flip()).toString();
      end(sent, text.startsWith(OK_STATUS_LINE));
    }

    /** Continues the exchange after each completed read or write. */
    private final class TransferHandler implements CompletionHandler<Integer, Object> {
      @Override
      public void completed(Integer bytes, Object unused) {
        if (request.hasRemaining()) {
          channel.write(request, this, this);
        } else if (bytes < 0 || !response.hasRemaining()) {
          finish();
        } else {
          channel.read(response, this, this);
        }
      }

      @Override
      public void failed(Throwable cause, Object unused) {
        finish();
      }
    }
  }

  /** Waits until that many more requests have succeeded. */
  public void awaitSuccesses(int count) throws InterruptedException {
    long now = System.nanoTime();
    Await.until(
        count + " responses",
        Duration.ofMinutes(2),
        () ->
            responses.stream().filter(one -> one.succeeded() && one.sentNanos() > now).count()
                >= count);
  }

  /** Stops sending, waits for all requests in flight, and returns the summary. */
  public Totals end() {
    close();
    var _ = inFlight.arriveAndAwaitAdvance();
    List<Response> all = List.copyOf(responses);
    List<Response> failed = all.stream().filter(response -> !response.succeeded()).toList();
    long first = failed.stream().mapToLong(Response::sentNanos).min().orElse(0);
    long last = failed.stream().mapToLong(Response::sentNanos).max().orElse(0);
    double slowest =
        all.stream().filter(Response::succeeded).mapToLong(Response::latencyNanos).max().orElse(0);
    return new Totals(all.size(), failed.size(), (last - first) / 1e6, slowest / 1e6);
  }

  @Override
  public void close() {
    scheduler.shutdownNow();
    try {
      var _ = scheduler.awaitTermination(1, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
