package io.baton.jepsen.bench;

import java.util.List;

/** Watchers that wait for a change. */
public interface WatcherSet extends AutoCloseable {
  /** Makes one; for each watcher the nanoseconds from asking for it to hearing of it. */
  List<Long> change() throws InterruptedException;

  @Override
  void close();
}
