package io.baton.run.postgres.decision;

/**
 * One sample of the local server. The startup process was sampled before the offsets.
 *
 * @param startedAt identifies this run of the server
 * @param configuredAt changes whenever the server reloads its configuration
 * @param received the end of the WAL that was streamed in this run, or 0
 * @param flushed the end of the WAL on disk, as far as the server knows it
 * @param receiverPid the WAL receiver, or 0
 * @param streamingTimeline the timeline that is being received, or 0
 */
public record ServerState(
    boolean inRecovery,
    String startedAt,
    String configuredAt,
    Startup startup,
    long received,
    long replayed,
    long flushed,
    int receiverPid,
    long streamingTimeline) {
  /** What the startup process, which replays the WAL, is doing. */
  public enum Startup {
    BUSY,
    /** It has replayed every complete record, and waits for the WAL receiver. */
    AWAITING_STREAM,
    /** It has replayed every complete record, and no WAL receiver is running. */
    OUT_OF_WAL,
    PAUSED,
    /** It waits for a query that conflicts with the next record. */
    CONFLICT;

    /** Interprets the columns of {@code pg_stat_activity}. */
    public static Startup of(String waitEventType, String waitEvent) {
      return switch (waitEvent) {
        case "RecoveryWalStream" -> AWAITING_STREAM;
        case "RecoveryRetrieveRetryInterval" -> OUT_OF_WAL;
        case "RecoveryPause" -> PAUSED;
        case "RecoveryConflictSnapshot", "RecoveryConflictTablespace", "BufferCleanup" -> CONFLICT;
        default ->
            waitEventType.equals("Lock") || waitEventType.equals("BufferPin") ? CONFLICT : BUSY;
      };
    }
  }

  public boolean isOutOfWal() {
    return startup == Startup.OUT_OF_WAL;
  }

  public boolean isStreaming() {
    return streamingTimeline != 0;
  }

  /**
   * Returns whether this sample proves that the standby has replayed the WAL that it started with.
   * It accepts connections earlier, and its offset is too low until then.
   */
  public boolean showsEndOfLocalWal() {
    return received != 0 || isOutOfWal();
  }

  /**
   * Returns the offset that a promotion would keep. If recovery waits for more WAL, then the rest
   * is an incomplete record, which a promotion discards.
   */
  public long keptOffset() {
    return isOutOfWal() || startup == Startup.AWAITING_STREAM
        ? replayed
        : Math.max(flushed, replayed);
  }

  /** Returns whether nothing is being received, and {@link #keptOffset} is exact. */
  public boolean isDetached() {
    return receiverPid == 0
        && (isOutOfWal()
            || (startup != Startup.AWAITING_STREAM
                && received > replayed
                && Wal.endsRecord(received)));
  }
}
