package io.baton.coordinator.state.model;

import io.baton.files.internal.fitness.TrackRecord;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The consecutive failures of one slot in a sharded group. The first may be the fault of its
 * member, or of another slot that was started in the same call. Later attempts are made alone and
 * on other members, so further failures point to the slot.
 *
 * <p>The first failure counts against the member. Waiting to see whether others can serve the slot
 * would leave a broken member its share of every new slot.
 *
 * @param members the latest members on which the slot has failed, oldest first
 * @param detail the latest failure as the agent reported it
 */
public record SlotFailures(int count, List<String> members, String detail) {
  private static final int MAX_MEMBERS = 8;
  private static final int FAILURES_WITHOUT_BACKOFF = 2;

  public SlotFailures {
    members = List.copyOf(members);
  }

  /** Returns the failures after one more, given the earlier ones if there are any. */
  public static SlotFailures after(@Nullable SlotFailures earlier, String member, String detail) {
    List<String> members = new ArrayList<>(earlier == null ? List.of() : earlier.members);
    members.remove(member);
    members.add(member);
    return new SlotFailures(
        earlier == null ? 1 : earlier.count + 1,
        members.subList(Math.max(0, members.size() - MAX_MEMBERS), members.size()),
        detail);
  }

  /** Returns whether the slot has failed on the member, or on too many members to try more. */
  public boolean wasTriedOn(String member) {
    return members.contains(member) || members.size() == MAX_MEMBERS;
  }

  public SlotFailures without(String member) {
    return new SlotFailures(
        count, members.stream().filter(m -> !m.equals(member)).toList(), detail);
  }

  /** Returns the record that paces the retries. The first two begin at once. */
  public TrackRecord backoff() {
    return new TrackRecord(Math.max(0, count - FAILURES_WITHOUT_BACKOFF), false);
  }
}
