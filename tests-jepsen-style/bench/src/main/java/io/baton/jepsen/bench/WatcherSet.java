package io.baton.jepsen.bench;

import java.util.List;

/** A set of watchers that wait for changes to one value. */
public interface WatcherSet extends AutoCloseable {
  /**
   * Changes the value, and returns for each watcher the nanoseconds from the request until its
   * notification.
   */
  List<Long> change() throws InterruptedException;

  @Override
  void close();
}
