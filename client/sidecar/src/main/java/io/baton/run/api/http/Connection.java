package io.baton.run.api.http;

import io.baton.files.Quantities;
import io.baton.run.os.Poller;
import io.baton.run.os.UnixSocket;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One connection, which serves one request at a time. It reads nothing while a response is
 * outstanding, so a client cannot make it buffer more than one read and one response. Used by the
 * server's thread only.
 */
final class Connection {
  private static final long NOT_WAITING = Long.MIN_VALUE;

  private final UnixSocket socket;
  private final SocketServer.Caller caller;
  private final Duration requestTimeout;
  private final Runnable wakeServer;
  private final Output output;
  private final RequestReader reader = new RequestReader();
  private @Nullable Exchange exchange;
  private boolean inputEnded;
  private boolean closed;

  /** Since when the connection has waited for its first request, or for the rest of a later one. */
  private long waitingSinceNanos = System.nanoTime();

  Connection(
      UnixSocket socket, SocketServer.Caller caller, Duration requestTimeout, Runnable wakeServer) {
    this.socket = socket;
    this.caller = caller;
    this.requestTimeout = requestTimeout;
    this.wakeServer = wakeServer;
    output = new Output(socket, wakeServer);
  }

  void addTo(Poller poller) {
    int input = exchange != null && !inputEnded ? Poller.INPUT_ENDED : 0;
    int events = canServe() ? Poller.READABLE : input;
    poller.add(socket.descriptor(), output.hasPending() ? events | Poller.WRITABLE : events);
  }

  /** Handles the poller's events, and whatever other threads have done since the last call. */
  void advance(int events, byte[] buffer) {
    if ((events & Poller.WRITABLE) != 0) {
      output.flush();
    }
    try {
      serveRequests();
      if ((events & Poller.READABLE) != 0 && canServe()) {
        read(buffer);
        serveRequests();
      }
      requireProgress();
    } catch (Refusal refusal) {
      reject(refusal);
    } catch (IOException clientIsGone) {
      close();
    }
    if ((events & Poller.CLOSED) != 0 || (output.isEnded() && !output.hasPending())) {
      close();
    } else if ((events & Poller.INPUT_ENDED) != 0 && exchange != null) {
      inputEnded = true;
      exchange.onInputEnded();
    }
  }

  private void read(byte[] buffer) throws IOException, Refusal {
    int count = socket.read(buffer);
    if (count > 0) {
      reader.add(buffer, count);
    } else if (count < 0 && reader.hasPartialRequest()) {
      throw ApiError.BAD_REQUEST.because("the request ended before its empty line");
    } else if (count < 0) {
      output.end();
    }
  }

  private void serveRequests() throws Refusal {
    while (true) {
      if (exchange != null && exchange.isComplete()) {
        exchange = null;
        inputEnded = false;
      }
      Optional<Request> request = canServe() ? reader.next() : Optional.empty();
      if (request.isEmpty()) {
        return;
      }
      waitingSinceNanos = NOT_WAITING;
      exchange = new Exchange(request.get(), output, wakeServer);
      caller.serve(exchange);
    }
  }

  private boolean canServe() {
    return exchange == null && !output.hasPending() && !output.isEnded();
  }

  private void requireProgress() throws Refusal {
    if (!canServe()) {
      return;
    }
    if (waitingSinceNanos == NOT_WAITING) {
      waitingSinceNanos = reader.hasPartialRequest() ? System.nanoTime() : NOT_WAITING;
    } else if (System.nanoTime() - waitingSinceNanos > requestTimeout.toNanos()) {
      throw ApiError.TIMEOUT.because(
          "the request was not complete after " + Quantities.text(requestTimeout));
    }
  }

  private void reject(Refusal refusal) {
    var _ = output.write(Responses.json(refusal.status(), refusal.body(), false));
    output.end();
  }

  /** Returns how much is lost if the connection is evicted, from 0 up; empty if it must stay. */
  Optional<Integer> evictionCost() {
    if (exchange != null) {
      return Optional.empty();
    }
    return Optional.of((caller.isCommand() ? 2 : 0) + (waitingSinceNanos == NOT_WAITING ? 1 : 0));
  }

  /** Closes the connection to make room for another one. */
  void evict() {
    if (waitingSinceNanos != NOT_WAITING) {
      reject(ApiError.UNAVAILABLE.because("there are too many connections"));
    }
    close();
  }

  boolean isClosed() {
    return closed;
  }

  void close() {
    if (!closed) {
      closed = true;
      boolean withUnreadData = exchange != null && socket.wasReset();
      output.close();
      reader.close();
      if (exchange != null) {
        exchange.onClosed(withUnreadData);
      }
    }
  }
}
