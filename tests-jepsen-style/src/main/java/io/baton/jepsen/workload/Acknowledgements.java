package io.baton.jepsen.workload;

import io.baton.jepsen.workload.AcknowledgedResponse.Kind;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Records all requests and responses, and the highest revision in any response. Thread-safe. */
public final class Acknowledgements {
  /** A request that was sent. */
  public record Sent(Kind kind, String node, long nanos, long floor) {}

  private final ConcurrentLinkedQueue<Sent> requests = new ConcurrentLinkedQueue<>();
  private final ConcurrentLinkedQueue<AcknowledgedResponse> answers = new ConcurrentLinkedQueue<>();
  private final AtomicLong newest = new AtomicLong();

  /**
   * Records a request, with the highest revision seen so far as its floor. Call this before sending
   * the request.
   */
  public Sent sending(Kind kind, String node) {
    long floor = newest.get();
    Sent request = new Sent(kind, node, System.nanoTime(), floor);
    requests.add(request);
    return request;
  }

  /** Records the response to a request. */
  public void acknowledged(Sent request, long revision) {
    answers.add(
        new AcknowledgedResponse(
            request.kind, request.node, request.nanos, System.nanoTime(), request.floor, revision));
    newest.accumulateAndGet(revision, Math::max);
  }

  /** Returns the highest revision in any response. */
  public long newest() {
    return newest.get();
  }

  /** Returns all requests so far. */
  public List<Sent> requests() {
    return List.copyOf(requests);
  }

  /** Returns all responses so far. */
  public List<AcknowledgedResponse> answers() {
    return List.copyOf(answers);
  }
}
