package io.baton.cli.command.group;

import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import java.util.Objects;
import io.baton.files.internal.GroupKey;
import io.baton.files.internal.WireField;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.CrossZoneFailover;
import io.baton.proto.v1.Deadlines;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.OnDemoteDeadline;
import io.baton.proto.v1.Replication;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that set fields of a group's spec. Each is read like its key in a group file. */
public final class SpecOptions {
  @Option(
      names = "--ttl",
      paramLabel = "DURATION",
      description = "Lease TTL: how long a member keeps its lease without renewing it.")
  @Nullable String ttl;

  @Option(
      names = "--promote-deadline",
      paramLabel = "DURATION",
      description =
          "How long a start may take, unless it makes progress or earlier ones took longer.")
  @Nullable String promoteDeadline;

  @Option(
      names = "--demote-deadline",
      paramLabel = "DURATION",
      description = "How long a planned handover waits for the holder to stop; at most 24h.")
  @Nullable String demoteDeadline;

  @Option(
      names = "--on-demote-deadline",
      paramLabel = "ACTION",
      description = "What happens at the demote deadline: force the stop, or abort the handover.")
  @Nullable String onDemoteDeadline;

  @Option(
      names = "--on-coordinator-loss",
      paramLabel = "POLICY",
      description =
          "What a holder does if no coordinator responds: stop, hold-if-fenced, or"
              + " hold-if-peers-agree (first give every member --survive-outages).")
  @Nullable String onCoordinatorLoss;

  @Option(
      names = "--max-silence",
      paramLabel = "DURATION",
      description = "How long work may show no progress before it has failed; 0s for no limit.")
  @Nullable String maxSilence;

  @Option(
      names = "--cross-zone-failover",
      paramLabel = "MODE",
      description = "How a slot moves to another zone: automatic, or manual (only by an operator).")
  @Nullable String crossZoneFailover;

  @Option(
      names = "--lock-delay",
      paramLabel = "DURATION",
      description =
          "How long a slot, lock or job stays free if its holder did not report that it had stopped.")
  @Nullable String lockDelay;

  @Option(
      names = "--replication",
      paramLabel = "MODE",
      description = "How the members replicate their data: none, asynchronous or synchronous.")
  @Nullable String replication;

  @Option(
      names = "--position-wait",
      paramLabel = "DURATION",
      description = "With replication, how long a failover waits for fresh positions.")
  @Nullable String positionWait;

  @Option(
      names = "--catch-up-deadline",
      paramLabel = "DURATION",
      description =
          "With replication, how long a planned handover waits for its target to catch up.")
  @Nullable String catchUpDeadline;

  @Option(
      names = "--sync-timeout",
      paramLabel = "DURATION",
      description =
          "How long a synchronous standby may hold up writes before it leaves the in-sync set.")
  @Nullable String syncTimeout;

  @Option(
      names = "--last-standby-timeout",
      paramLabel = "DURATION",
      description =
          "Keep the last synchronous standby until it has made no progress for this long; 0s for off.")
  @Nullable String lastStandbyTimeout;

  @Option(
      names = "--min-in-sync",
      paramLabel = "N",
      description = "Copies that must have a write before it is acknowledged, with the primary's.")
  @Nullable String minInSync;

  @Option(
      names = "--max-in-sync",
      paramLabel = "N",
      description = "Maximum size of the in-sync set, with the primary.")
  @Nullable String maxInSync;

  @Option(
      names = "--retain-absent",
      paramLabel = "DURATION",
      description = "How long the primary retains its log for a member that has left.")
  @Nullable String retainAbsent;

  @Option(
      names = "--deadlines",
      paramLabel = "KIND",
      description = "With replication: fixed, or progress (deadlines limit the time without it).")
  @Nullable String deadlines;

  @Option(
      names = "--stall-timeout",
      paramLabel = "DURATION",
      description = "How long a primary that cannot commit keeps its role; 0s for no limit.")
  @Nullable String stallTimeout;

  @Spec private @Nullable CommandSpec options;

  /** Returns a spec with the given settings. Throws a usage error if a value is invalid. */
  public GroupSpec spec() {
    GroupSpec.Builder spec = GroupSpec.newBuilder();
    for (OptionSpec option : Objects.requireNonNull(options).options()) {
      String name = option.longestName();
      try {
        if (option.getValue() instanceof String text) {
          WireField.named(GroupKey.Section.GROUP, name.substring("--".length())).read(spec, text);
        }
      } catch (IllegalArgumentException invalid) {
        throw new ParameterException(
            option.command().commandLine(),
            "Invalid value for option '" + name + "': " + invalid.getMessage());
      }
    }
    return spec.build();
  }
}
