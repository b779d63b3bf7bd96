package io.baton.health.problem;

import io.baton.files.Quantities;
import io.baton.files.internal.GroupKey;
import io.baton.files.internal.WireField;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Preference;
import io.baton.proto.v1.Replication;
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
    formerDefaults(facts, found);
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

  /**
   * Only 0.6.0 and earlier could store a replicated group without a stall timeout, so this cannot
   * mistake a later choice for a default.
   */
  private static void formerDefaults(GroupFacts facts, Consumer<Problem> found) {
    GroupSpec spec = facts.group().getSpec();
    boolean asynchronous = spec.getReplication() == Replication.REPLICATION_ASYNCHRONOUS;
    if (!(asynchronous || spec.getReplication() == Replication.REPLICATION_SYNCHRONOUS)
        || !WireField.of(GroupKey.STALL_TIMEOUT).isZeroTimeout(spec)) {
      return;
    }
    Preference preference = spec.getPreference();
    boolean anyLag = !preference.hasMaxLag() || preference.getMaxLag() == WireField.NO_LIMIT;
    String command =
        facts.command("group set")
            + option(GroupKey.STALL_TIMEOUT, true)
            + (anyLag ? " --max-lag " + GroupKey.MAX_LAG.replicatedDefault() : "")
            + option(GroupKey.TTL, spec.getTtlMillis() == 5_000)
            + option(GroupKey.PROMOTE_DEADLINE, spec.getPromoteMillis() == 30_000)
            + option(GroupKey.DEMOTE_DEADLINE, spec.getDemoteMillis() == 10_000)
            + option(GroupKey.GATHER, spec.getGatherMillis() == GroupKey.GATHER.defaultValue());
    boolean losesWrites = asynchronous && anyLag;
    String text =
        facts.name()
            + " has the defaults of an earlier release: "
            + (losesWrites
                ? "a failover can promote a copy with any lag"
                : "a primary that cannot commit keeps its role");
    found.accept(
        facts
            .problem(ProblemCode.GROUP_SETTING, "", text, Remedy.command(command))
            .withSeverity(losesWrites ? Severity.WARNING : Severity.NOTE));
  }

  private static String option(GroupKey key, boolean needed) {
    return needed ? " --" + key.key() + " " + Quantities.textOfMillis(key.replicatedDefault()) : "";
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
