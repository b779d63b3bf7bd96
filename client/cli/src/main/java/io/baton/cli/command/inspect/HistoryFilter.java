package io.baton.cli.command.inspect;

import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import java.util.Set;

/**
 * Which events are asked for, beyond what a coordinator can be asked.
 *
 * @param sinceMillis nothing older; 0: as old as there is
 * @param untilMillis nothing younger
 * @param member nothing else; empty: of any member, or none
 * @param causes nothing else; empty: of any cause, or none
 * @param handovers only events that end a handover; causes are the handovers' then
 */
record HistoryFilter(
    long sinceMillis, long untilMillis, String member, Set<Cause> causes, boolean handovers) {
  /**
   * Each event bears the wall clock of the leader of its time, so an older one may seem younger. No
   * two clocks are thought to be further apart than this.
   */
  private static final long SKEW_MILLIS = 60_000;

  static final HistoryFilter ALL = new HistoryFilter(0, Long.MAX_VALUE, "", Set.of(), false);

  HistoryFilter {
    causes = Set.copyOf(causes);
  }

  boolean wants(Event event) {
    Cause cause = handovers ? event.getHandover().getCause() : event.getCause();
    return event.getAtMillis() >= sinceMillis
        && event.getAtMillis() <= untilMillis
        && (member.isEmpty()
            || event.getMember().equals(member)
            || event.getHandover().getFrom().equals(member))
        && (!handovers || event.hasHandover())
        && (causes.isEmpty() || causes.contains(cause));
  }

  /** Whether no event before this one can be wanted. */
  boolean endsAt(Event event) {
    return event.getAtMillis() < sinceMillis - SKEW_MILLIS;
  }

  boolean wantsAll() {
    return equals(ALL);
  }
}
