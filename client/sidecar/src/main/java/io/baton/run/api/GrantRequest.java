package io.baton.run.api;

import io.baton.run.api.http.ApiError;
import io.baton.run.api.http.Exchange;
import io.baton.run.api.http.Refusal;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A request for a grant, whose wait another thread can cancel. Thread-safe. */
final class GrantRequest {
  private final Exchange exchange;
  private final Holder holder;
  private final Optional<Duration> maxWait;
  private final Optional<Duration> heartbeat;
  private @Nullable Thread waiter;
  private @Nullable Refusal cancellation;
  private @Nullable Runnable confirmation;

  GrantRequest(
      Exchange exchange, Holder holder, Optional<Duration> maxWait, Optional<Duration> heartbeat) {
    this.exchange = exchange;
    this.holder = holder;
    this.maxWait = maxWait;
    this.heartbeat = heartbeat;
  }

  Exchange exchange() {
    return exchange;
  }

  Holder holder() {
    return holder;
  }

  Optional<Duration> maxWait() {
    return maxWait;
  }

  Optional<Duration> heartbeat() {
    return heartbeat;
  }

  /** Interrupts the wait. Has no effect on a grant that has been sent. */
  synchronized void cancel(Refusal refusal) {
    if (cancellation == null) {
      cancellation = refusal;
      if (waiter != null) {
        waiter.interrupt();
      }
    }
  }

  /** Lets {@link #cancel} interrupt the calling thread. */
  synchronized void beginWait() {
    waiter = Thread.currentThread();
    if (cancellation != null) {
      waiter.interrupt();
    }
  }

  /**
   * Ends the wait, so that a later interrupt can only come from the agent.
   *
   * @throws InterruptedException if the request was cancelled
   */
  synchronized void endWait() throws InterruptedException {
    waiter = null;
    if (cancellation != null) {
      Thread.interrupted();
      throw new InterruptedException(cancellation.getMessage());
    }
  }

  /** Returns the response to a wait that was interrupted. */
  synchronized Refusal interruption() {
    return cancellation != null
        ? cancellation
        : ApiError.UNAVAILABLE.because("the grant was lost before it could be sent");
  }

  /** Sets the response to the program's release, which {@link #finish} sends. */
  synchronized void confirmWith(Runnable response) {
    confirmation = response;
  }

  /** Sends the responses that are still due. Call it once the agent has released the grant. */
  void finish() {
    Runnable response;
    synchronized (this) {
      waiter = null;
      response = confirmation;
    }
    if (response != null) {
      response.run();
    }
    exchange.refuse(interruption());
    exchange.endStream();
  }
}
