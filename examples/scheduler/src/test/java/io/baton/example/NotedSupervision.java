package io.baton.example;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** A {@link LoopMonitor} that counts heartbeats and failures. */
final class NotedSupervision implements LoopMonitor {
  private final AtomicLong moves = new AtomicLong();
  private final AtomicInteger failures = new AtomicInteger();

  @Override
  public void moved() {
    moves.incrementAndGet();
  }

  @Override
  public void failed() {
    failures.incrementAndGet();
  }

  long moves() {
    return moves.get();
  }

  int failures() {
    return failures.get();
  }
}
