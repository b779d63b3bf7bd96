package io.baton.cli.output;

import io.baton.agent.internal.concurrent.QueuedOutput;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The CLI's standard error. It writes directly until a sidecar turns it into a log, whose reader
 * must not be able to delay a decision. Thread-safe.
 */
public final class ErrorOutput extends OutputStream {
  private static final long CLOSE_TIMEOUT_MILLIS = 3_000;

  private final OutputStream direct;
  private volatile boolean stalled;
  private volatile @Nullable QueuedOutput queued;

  public ErrorOutput(OutputStream direct) {
    this.direct = direct;
  }

  /** Makes later writes return at once. Lines are dropped and counted if the reader stalls. */
  public void stopBlocking() {
    QueuedOutput next = new QueuedOutput(direct);
    next.queue().keepThread();
    queued = next;
  }

  private OutputStream target() {
    QueuedOutput current = queued;
    return current == null ? direct : current;
  }

  @Override
  public void write(int next) throws IOException {
    target().write(next);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    target().write(bytes, offset, length);
  }

  @Override
  public void flush() throws IOException {
    target().flush();
  }

  /**
   * Waits a limited time for the queued lines. After a timeout, later calls do not wait again. The
   * underlying stream stays open.
   */
  @Override
  public void close() {
    QueuedOutput current = queued;
    if (current != null && !stalled) {
      current.queue().releaseThread();
      stalled = !current.queue().flush(CLOSE_TIMEOUT_MILLIS);
    }
  }
}
