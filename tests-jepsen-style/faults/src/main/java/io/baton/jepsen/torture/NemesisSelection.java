package io.baton.jepsen.torture;

import io.baton.jepsen.nemesis.Nemeses;
import io.baton.jepsen.nemesis.Nemesis;
import io.baton.proto.v1.Mode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The nemeses from which a run's storms are generated. A seed reproduces the same storms only if
 * the same nemeses are available.
 *
 * @param skipped the requested nemeses that are unavailable, each with the reason
 */
record NemesisSelection(List<Nemesis> nemeses, List<String> skipped) {
  /**
   * Selects the named nemeses that can run on this machine and apply to the given modes.
   *
   * @param names the requested nemeses, or empty for all that keep clocks within the drift bound
   */
  static NemesisSelection of(Set<String> names, List<Mode> modes) {
    List<Nemesis> available = new ArrayList<>();
    List<String> skipped = new ArrayList<>();
    for (Nemesis nemesis : names.isEmpty() ? Nemeses.defaults() : Nemeses.all()) {
      if (names.isEmpty() || names.contains(nemesis.name())) {
        String unavailableReason = unavailableReason(nemesis, modes);
        if (unavailableReason.isEmpty()) {
          available.add(nemesis);
        } else {
          skipped.add(nemesis.name() + ": " + unavailableReason);
        }
      }
    }
    return new NemesisSelection(List.copyOf(available), List.copyOf(skipped));
  }

  private static String unavailableReason(Nemesis nemesis, List<Mode> modes) {
    return Collections.disjoint(nemesis.modes(), modes)
        ? "does not apply to groups of this mode"
        : nemesis.needs().stream()
            .filter(need -> !need.isMet())
            .map(need -> "needs " + need)
            .collect(Collectors.joining(", "));
  }
}
