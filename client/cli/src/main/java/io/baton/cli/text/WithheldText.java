package io.baton.cli.text;

import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.FailoverKind;
import io.baton.proto.v1.Group;

/** Describes the failovers that were withheld because a group has {@code failover: observe}. */
final class WithheldText {
  private WithheldText() {}

  /**
   * Returns text such as {@code a lease would have moved 3 times, last at
   * 2026-11-21T08:06:57.980Z}, or an empty string if the group does not have {@code failover:
   * observe}.
   */
  static String text(Group group) {
    if (group.getSpec().getFailover().getKind() != FailoverKind.FAILOVER_KIND_OBSERVE) {
      return "";
    }
    long count = group.getFailoversWithheld();
    if (count == 0) {
      return "no lease would have moved";
    }
    return "a lease would have moved "
        + (count == 1 ? "once" : count + " times, last")
        + " at "
        + TimeFormats.instant(group.getLastWithheldAtMillis());
  }
}
