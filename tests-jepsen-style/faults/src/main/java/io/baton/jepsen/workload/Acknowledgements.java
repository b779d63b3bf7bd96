package io.baton.jepsen.workload;

import io.baton.jepsen.workload.AcknowledgedResponse.Kind;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Records all requests and responses, and the highest revision in any response. Thread-safe. */
public final class Acknowledgements {
  /** A request that was sent. */
  public record SentRequest(Kind kind, String node, long nanos, long floor) {}

  private final ConcurrentLinkedQueue<SentRequest> requests = new ConcurrentLinkedQueue<>();
  private final ConcurrentLinkedQueue<AcknowledgedResponse> responses =
      new ConcurrentLinkedQueue<>();
  private final AtomicLong highestRevision = new AtomicLong();

  /**
   * Records a request, with the highest revision seen so far as its floor. Call this before sending
   * the request.
   */
  public SentRequest recordRequest(Kind kind, String node) {
    long floor = highestRevision.get();
    SentRequest request = new SentRequest(kind, node, System.nanoTime(), floor);
    requests.add(request);
    return request;
  }

  /** Records the response to a request. */
  public void recordResponse(SentRequest request, long revision) {
    responses.add(
        new AcknowledgedResponse(
            request.kind, request.node, request.nanos, System.nanoTime(), request.floor, revision));
    highestRevision.accumulateAndGet(revision, Math::max);
  }

  /** Returns the highest revision in any response. */
  public long highestRevision() {
    return highestRevision.get();
  }

  /** Returns all requests so far. */
  public List<SentRequest> requests() {
    return List.copyOf(requests);
  }

  /** Returns all responses so far. */
  public List<AcknowledgedResponse> responses() {
    return List.copyOf(responses);
  }
}
