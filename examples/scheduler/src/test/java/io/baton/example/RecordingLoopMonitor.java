package io.baton.example;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** A {@link LoopMonitor} that counts heartbeats and failures. */
final class RecordingLoopMonitor implements LoopMonitor {
  private final AtomicLong heartbeats = new AtomicLong();
  private final AtomicInteger failures = new AtomicInteger();

  @Override
  public void heartbeat() {
    heartbeats.incrementAndGet();
  }

  @Override
  public void onFailure() {
    failures.incrementAndGet();
  }

  long heartbeats() {
    return heartbeats.get();
  }

  int failures() {
    return failures.get();
  }
}
