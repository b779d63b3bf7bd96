package io.baton.run.api.http;

import com.google.gson.JsonObject;
import java.util.concurrent.CompletableFuture;

/**
 * One request and its response, which is a single message or a stream of lines. Any thread may
 * respond, and no method blocks. Only the first response counts.
 */
public final class Exchange {
  private final Request request;
  private final Output output;
  private final Runnable wakeServer;
  private final CompletableFuture<Void> withdrawn = new CompletableFuture<>();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private boolean responded;
  private int lines;
  private boolean complete;
  private boolean firstLineUnread;

  Exchange(Request request, Output output, Runnable wakeServer) {
    this.request = request;
    this.output = output;
    this.wakeServer = wakeServer;
  }

  public Request request() {
    return request;
  }

  public void respond(JsonObject body) {
    complete(Responses.json(200, body, request.keepAlive()));
  }

  public void respondNoContent() {
    complete(Responses.noContent(request.keepAlive()));
  }

  public void refuse(Refusal refusal) {
    complete(Responses.json(refusal.status(), refusal.body(), request.keepAlive()));
  }

  private synchronized void complete(String response) {
    if (!responded) {
      responded = true;
      var _ = output.write(response);
      if (!request.keepAlive()) {
        output.end();
      }
      complete = true;
      wakeServer.run();
    }
  }

  /** Begins or continues a stream. Returns false if the client cannot have received the line. */
  public boolean send(JsonObject line) {
    return send(line.toString());
  }

  /** Like {@link #send(JsonObject)}, for JSON text without a line break. */
  public synchronized boolean send(String line) {
    if (complete) {
      return false;
    }
    responded = true;
    return output.write(lines++ == 0 ? Responses.stream(line) : line + "\n");
  }

  /** Returns whether the client has yet to make room for earlier lines. */
  public boolean isBacklogged() {
    return output.hasPending();
  }

  /** Ends the stream, if one has begun, and its connection. */
  public synchronized void endStream() {
    if (lines > 0) {
      output.end();
      wakeServer.run();
    }
  }

  /** Runs an action, which must not block, once the client has stopped sending or is gone. */
  public void whenWithdrawn(Runnable action) {
    var _ = withdrawn.thenRun(action);
  }

  /** Runs an action, which must not block, if the connection closes during this exchange. */
  public void whenClosed(Runnable action) {
    var _ = closed.thenRun(action);
  }

  /** Returns whether the client has certainly closed the stream without reading its first line. */
  public synchronized boolean wasFirstLineUnread() {
    return firstLineUnread;
  }

  synchronized boolean isComplete() {
    return complete;
  }

  void onInputEnded() {
    withdrawn.complete(null);
  }

  void onClosed(boolean withUnreadData) {
    synchronized (this) {
      firstLineUnread = withUnreadData && lines == 1;
    }
    withdrawn.complete(null);
    closed.complete(null);
  }
}
