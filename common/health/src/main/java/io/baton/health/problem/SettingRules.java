package io.baton.health.problem;

import io.baton.files.Quantities;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The settings of a group that weaken its guarantees, or that its members cannot satisfy. */
final class SettingRules {

  private SettingRules() {}

  static void check(ProblemFacts cluster, GroupFacts facts, Consumer<Problem> found) {
    GetStatusResponse status = cluster.status();
    Group group = facts.group();
    List<String> warnings = new ArrayList<>(group.getWarningsList());
    if (group.getSpec().getTtlMillis() < status.getSafeTtlMillis()) {
      if (!status.getAllAgentsExtend()) {
        found.accept(unsafeTtl(facts, Quantities.textOfMillis(status.getSafeTtlMillis())));
      }
      // Coordinators put their own warning about the TTL first.
      warnings.subList(0, Math.min(1, warnings.size())).clear();
    }
    // That setting weakens a guarantee on purpose. Its warning comes next after the one about the
    // TTL.
    int intended =
        group.getSpec().getFailover().getOnCoordinatorLoss()
                == CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_FENCED
            ? 1
            : 0;
    for (int i = 0; i < warnings.size(); i++) {
      found.accept(
          facts
              .problem(
                  ProblemCode.GROUP_SETTING,
                  "",
                  facts.name() + ": " + warnings.get(i),
                  new Remedy("review the group's settings", facts.command("group describe")))
              .withSeverity(i < intended ? Severity.NOTE : Severity.WARNING));
    }
  }

  private static Problem unsafeTtl(GroupFacts facts, String safeTtl) {
    return facts.problem(
        ProblemCode.TTL_UNSAFE,
        "",
        "%s: leases may expire when the coordinator leader changes: TTL %s is below the safe TTL of %s"
            .formatted(
                facts.name(),
                Quantities.textOfMillis(facts.group().getSpec().getTtlMillis()),
                safeTtl),
        Remedy.command(facts.command("group set") + " --ttl " + safeTtl));
  }
}
