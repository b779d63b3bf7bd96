package io.baton.cli.timeline;

/** A period during which a member's state did not change. */
record StateSpan(long fromMillis, long toMillis, MemberState state) {
  /** Returns how many milliseconds of this span overlap the given period. */
  long overlapMillis(long from, long to) {
    return Math.max(0, Math.min(to, toMillis) - Math.max(from, fromMillis));
  }
}
