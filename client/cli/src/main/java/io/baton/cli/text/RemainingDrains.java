package io.baton.cli.text;

import io.baton.operator.internal.RemainingLeases;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Member;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the end of a drain leaves: a member can be drained by itself and with its host, and a name
 * can be misspelt. Pure; judges by the status before it.
 */
public final class RemainingDrains {
  private RemainingDrains() {}

  /** After a member's drain was ended; empty: nothing stands in its way. */
  public static Optional<String> member(GetStatusResponse before, String group, String member) {
    String host =
        before.getMembersList().stream()
            .filter(m -> m.getGroup().equals(group) && m.getId().equals(member))
            .map(m -> m.getSite().getHost())
            .findFirst()
            .orElse("");
    if (before.getDrainedHostsList().contains(host)) {
      return Optional.of(
          member
              + " of "
              + group
              + " is drained still, with its host. Try: baton undrain --host "
              + host);
    }
    List<String> drained =
        before.getGroupsList().stream()
            .filter(g -> g.getName().equals(group))
            .flatMap(g -> g.getDrainedList().stream())
            .toList();
    return drained.contains(member)
        ? Optional.empty()
        : Optional.of(member + " of " + group + " was not drained" + others(drained));
  }

  /** After a host's drain was ended; empty: nothing stands in the way of any member. */
  public static Optional<String> host(GetStatusResponse before, String host) {
    if (!before.getDrainedHostsList().contains(host)) {
      return Optional.of(
          "Host " + host + " was not drained" + others(before.getDrainedHostsList()));
    }
    String byThemselves =
        before.getGroupsList().stream()
            .flatMap(group -> drainedOn(before, group, host))
            .collect(Collectors.joining(", "));
    return byThemselves.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Host "
                + host
                + " is drained no more, but by themselves are still: "
                + byThemselves
                + ". Try: baton undrain GROUP MEMBER");
  }

  private static Stream<String> drainedOn(GetStatusResponse status, Group group, String host) {
    return status.getMembersList().stream()
        .filter(m -> m.getGroup().equals(group.getName()) && m.getSite().getHost().equals(host))
        .map(Member::getId)
        .filter(group.getDrainedList()::contains)
        .map(id -> RemainingLeases.holder(group.getName(), id));
  }

  private static String others(List<String> drained) {
    return drained.isEmpty() ? "; nothing is" : "; drained are: " + String.join(", ", drained);
  }
}
