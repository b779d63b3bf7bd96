package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.replica.ReplicaReport;
import org.jspecify.annotations.Nullable;

/**
 * A member's data position and resync progress.
 *
 * @param position how much of the service's data the member has, in the service's own unit, or 0 if
 *     it is not reported. A higher position is preferred
 * @param resyncPermille the completed part of the resync in thousandths, or -1 if there is no
 *     resync
 * @param replica the state of a replicated service's data, or null
 */
public record MemberProgress(long position, int resyncPermille, @Nullable ReplicaReport replica) {
  /** No position and no resync progress. */
  public static final MemberProgress NONE = new MemberProgress(0, -1);

  /** Creates the progress of a member without a replicated service. */
  public MemberProgress(long position, int resyncPermille) {
    this(position, resyncPermille, null);
  }
}
