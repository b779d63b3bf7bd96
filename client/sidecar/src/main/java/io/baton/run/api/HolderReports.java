package io.baton.run.api;

import java.util.Optional;

/**
 * What the holder of one grant has reported so far.
 *
 * @param signs how many heartbeats have said that the work is not silent
 * @param progress what the latest heartbeat has said about the work; empty if none has said
 *     anything
 * @param stacks how many stacks have arrived
 * @param frames the latest stack, or an empty string if a sign has followed it
 */
record HolderReports(
    long heartbeats,
    long signs,
    Optional<Progress> progress,
    long stacks,
    String frames,
    Optional<FaultHandler> faultHandler) {
  static final HolderReports NONE =
      new HolderReports(0, 0, Optional.empty(), 0, "", Optional.empty());

  /** Whether the work has given a sign of progress since the previous heartbeat. */
  enum Progress {
    TRUE,
    FALSE,
    /** The client cannot tell, for example because the work only waits for the grant's end. */
    UNKNOWN
  }

  HolderReports withHeartbeat(Optional<Progress> stated, Optional<FaultHandler> offered) {
    boolean sign = stated.filter(each -> each != Progress.FALSE).isPresent();
    return new HolderReports(
        heartbeats + 1,
        sign ? signs + 1 : signs,
        stated.or(() -> progress),
        stacks,
        sign ? "" : frames,
        offered.or(() -> faultHandler));
  }

  HolderReports withStack(String latest) {
    return new HolderReports(heartbeats, signs, progress, stacks + 1, latest, faultHandler);
  }
}
