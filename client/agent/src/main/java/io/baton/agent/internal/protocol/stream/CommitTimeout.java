package io.baton.agent.internal.protocol.stream;

import io.baton.agent.internal.protocol.NanoTimes;

/**
 * Estimates how long a stream on a working connection may be silent. A Welcome and an
 * acknowledgement each need a commit. With slow disks, a fixed timeout would end every stream
 * before either could arrive.
 */
final class CommitTimeout {
  private static final long MAX = 16 * NanoTimes.SECOND;

  private long nanos;

  long nanos() {
    return nanos;
  }

  /** Leaves ample room, because the times of slow commits vary widely. */
  void onResponse(long latency) {
    nanos = Math.min(MAX, Math.max(4 * latency, nanos / 4));
  }

  void onTimeout(long waited) {
    nanos = Math.min(MAX, 4 * waited);
  }
}
