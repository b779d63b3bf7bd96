package io.baton.cli.timeline;

/**
 * A member's state in the timeline. If several states apply, the one that matters most to an
 * operator is shown.
 */
enum MemberState {
  /** The member holds a lease and has started. */
  ACTIVE('#', '\u2588'),
  /** The member held a lease, but the work was down for some or all of that time. */
  INCIDENT('x', 'x'),
  /** The member holds a lease but has not started yet. */
  STARTING('<', '<'),
  /** The member is finishing its work for a planned handover. */
  RELEASING('>', '>'),
  /** The member is ready and holds no lease. */
  PASSIVE('-', '\u2581'),
  SYNCING('~', '\u2592'),
  UNHEALTHY('!', '!'),
  DRAINED('d', 'd'),
  GONE('.', '\u00b7'),
  /** The history does not show the member's state at that time. */
  UNKNOWN('?', '?'),
  /** The member had not joined yet. */
  ABSENT(' ', ' ');

  private final char plain;
  private final char block;

  MemberState(char plain, char block) {
    this.plain = plain;
    this.block = block;
  }

  char symbol(boolean blocks) {
    return blocks ? block : plain;
  }
}
