package io.baton.coordinator.ui;

import io.baton.coordinator.rpc.InProcessApi.Pass;
import io.baton.http.ResponseStream;
import io.grpc.Status;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * The event stream of one open status page. Events are sent one at a time. A slow client skips updates, so nothing is queued for it. Thread-safe.
 */
final class SseSubscriber {
  private final Pass pass;
  private final ResponseStream outlet;
  private final Executor writer;
  private PageState known = PageState.NONE;
  private boolean busy;

  SseSubscriber(Pass pass, ResponseStream outlet, Executor writer) {
    this.pass = pass;
    this.outlet = outlet;
    this.writer = writer;
  }

  /**
   * Sends the changes up to the given state, unless an earlier update is still being sent.
   * @param tls whether the cluster uses TLS, which makes signing in possible
   */
  synchronized void show(PageState frame, boolean tls) {
    if (busy) {
      return;
    }
    busy = true;
    String visitor =
        PageJson.of(Map.of("name", pass.who(), "mayOperate", pass.mayOperate(), "tls", tls));
    Iterator<String> events = frame.since(known, visitor);
    known = frame;
    writer.execute(() -> send(events));
  }

  private synchronized void send(Iterator<String> events) {
    Optional<Status> withdrawn = pass.withdrawn();
    if (withdrawn.isPresent()) {
      String why = PageState.event("refused", HttpErrors.json(withdrawn.get()).toString());
      var unused = outlet.write(why).thenRun(outlet::end);
    } else if (events.hasNext()) {
      var unused =
          outlet
              .write(events.next())
              .thenAcceptAsync(
                  sent -> {
                    if (sent) {
                      send(events);
                    } else {
                      outlet.end();
                    }
                  },
                  writer);
    } else {
      busy = false;
    }
  }
}
