package io.baton.coordinator.ui;

import io.baton.coordinator.rpc.InProcessApi.ViewerPermit;
import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.http.ResponseStream;
import io.grpc.Status;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * The event stream of one open status page. Events are sent one at a time. A slow client skips
 * updates, so nothing is queued for it. Thread-safe.
 */
final class SseSubscriber {
  private final ViewerPermit pass;
  private final ResponseStream output;
  private final Executor writer;
  private PageState lastSent = PageState.NONE;
  private boolean busy;

  SseSubscriber(ViewerPermit pass, ResponseStream output, Executor writer) {
    this.pass = pass;
    this.output = output;
    this.writer = writer;
  }

  GroupScope scope() {
    return pass.scope();
  }

  /**
   * Sends the changes up to the given state, unless an earlier update is still being sent.
   *
   * @param tls whether the cluster uses TLS, which makes signing in possible
   */
  synchronized void publish(PageState state, boolean tls) {
    if (busy) {
      return;
    }
    busy = true;
    String visitor =
        PageJson.of(
            Map.of(
                "name",
                pass.displayName(),
                "mayOperate",
                pass.canOperate(),
                "limited",
                scope().limited(),
                "tls",
                tls));
    Iterator<String> events = state.eventsSince(lastSent, visitor);
    lastSent = state;
    writer.execute(() -> send(events));
  }

  private synchronized void send(Iterator<String> events) {
    Optional<Status> withdrawn = pass.checkRevoked();
    if (withdrawn.isPresent()) {
      String refusedEvent = PageState.event("refused", HttpErrors.json(withdrawn.get()).toString());
      var _ = output.write(refusedEvent).thenRun(output::end);
    } else if (events.hasNext()) {
      var _ =
          output
              .write(events.next())
              .thenAcceptAsync(
                  sent -> {
                    if (sent) {
                      send(events);
                    } else {
                      output.end();
                    }
                  },
                  writer);
    } else {
      busy = false;
    }
  }
}
