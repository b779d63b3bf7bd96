package io.baton.cli.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Tracks one member during a replay of the history: its current state, and its completed spans. */
final class MemberTrack {
  private final List<StateSpan> spans = new ArrayList<>();
  private final Map<Integer, MemberState> slots = new TreeMap<>();
  private MemberState presence;
  private boolean drained;
  private MemberState shown;
  private long since;

  /** Creates a track that starts in the given state at the given time. */
  MemberTrack(MemberState initialState, long since) {
    this.presence = initialState;
    this.shown = initialState;
    this.since = since;
  }

  /** Sets the member's presence or readiness. */
  void setPresence(MemberState next) {
    presence = next;
  }

  void drained(boolean now) {
    drained = now;
  }

  /** Records a lease as ACTIVE, STARTING or RELEASING. */
  void addLease(int slot, MemberState phase) {
    slots.put(slot, phase);
  }

  /** Changes the phase of a lease, if the member holds it. */
  void advance(int slot, MemberState phase) {
    slots.replace(slot, phase);
  }

  void removeLease(int slot) {
    slots.remove(slot);
  }

  int slotsHeld() {
    return slots.size();
  }

  /** Closes the current span if the displayed state has changed. */
  void updateSpan(long now) {
    MemberState next = state();
    if (next != shown) {
      close(now);
      shown = next;
    }
  }

  /** Closes the current span at the given time, and returns all spans. */
  List<StateSpan> finish(long now) {
    close(now);
    return List.copyOf(spans);
  }

  private void close(long now) {
    if (now > since) {
      spans.add(new StateSpan(since, now, shown));
      since = now;
    }
  }

  private MemberState state() {
    if (slots.containsValue(MemberState.ACTIVE)) {
      return MemberState.ACTIVE;
    }
    if (!slots.isEmpty()) {
      return slots.containsValue(MemberState.RELEASING)
          ? MemberState.RELEASING
          : MemberState.STARTING;
    }
    return switch (presence) {
      case GONE, ABSENT -> presence;
      default -> drained ? MemberState.DRAINED : presence;
    };
  }
}
