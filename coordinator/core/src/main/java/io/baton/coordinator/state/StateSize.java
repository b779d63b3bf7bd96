package io.baton.coordinator.state;

import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.spec.GroupCheck;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Estimates how many bytes of heap the state occupies. Unlike a reading of the heap, the estimate
 * is the same on every coordinator, and falls as soon as something is deleted. No decision reads
 * it, so its constants may change in any release.
 *
 * <p>It leaves out what has a small, fixed limit, such as incidents and recent events.
 */
public final class StateSize {
  private static final int GROUP_BYTES = 1_700;

  /** A slot counts with its lease from the start, because a grant is never refused. */
  private static final int SLOT_BYTES = 300;

  private static final int PREFERENCE_BYTES = 150;
  private static final int CHECK_BYTES = 200;
  private static final int MEMBER_BYTES = 800;
  private static final int SESSION_BYTES = 500;
  private static final int CLAIM_BYTES = 500;
  private static final int JOB_BYTES = 1_000;

  /** What a string occupies besides its characters, with its entry in a collection. */
  private static final int STRING_BYTES = 64;

  private StateSize() {}

  /** Returns the size of the whole state, in constant time. */
  public static long of(ClusterState state) {
    return state.groupBytes()
        + (long) SESSION_BYTES * state.sessions().size()
        + ofClaims(state.locks().claims().size())
        + (long) JOB_BYTES * state.jobs().size();
  }

  /** Returns the size of a group without members. Times and policies make no difference. */
  public static long of(GroupSpec spec) {
    long bytes =
        GROUP_BYTES
            + ofSlots(spec.slots())
            + (long) PREFERENCE_BYTES * spec.preference().members().size()
            + ofTexts(spec.preference().zones())
            + spec.unknownFields().length();
    for (GroupCheck check : spec.checks()) {
      bytes += CHECK_BYTES + ofTexts(check.target());
    }
    return bytes;
  }

  /** Returns the size of so many slots. */
  public static long ofSlots(int count) {
    return (long) SLOT_BYTES * count;
  }

  /** Returns the size of so many lock claims. */
  public static long ofClaims(int count) {
    return (long) CLAIM_BYTES * count;
  }

  /** Returns the size of a present or former member, or 0 for null. */
  static long ofMember(@Nullable Member member) {
    return member == null
        ? 0
        : MEMBER_BYTES + ofTexts(member.metadata().keySet()) + ofTexts(member.metadata().values());
  }

  private static long ofTexts(Collection<String> texts) {
    long bytes = 0;
    for (String text : texts) {
      bytes += STRING_BYTES + text.length();
    }
    return bytes;
  }
}
