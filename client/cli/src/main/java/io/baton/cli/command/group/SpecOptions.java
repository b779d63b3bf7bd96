package io.baton.cli.command.group;

import io.baton.files.internal.GroupKey;
import io.baton.files.internal.WireField;
import io.baton.proto.v1.GroupSpec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that set fields of a group's spec. Each is read like its key in a group file. */
public final class SpecOptions {
  static final String KEY_VALUE =
      "Any setting of a group file, with dots for nested keys, such as failover=manual, zones=a,b"
          + " or checks.db.tcp=localhost:5432.";

  @Option(
      names = "--ttl",
      paramLabel = "DURATION",
      preprocessor = Validator.class,
      description = "Lease TTL: how long a member keeps its lease without renewing it.")
  @Nullable String ttl;

  @Option(
      names = "--promote-deadline",
      paramLabel = "DURATION",
      preprocessor = Validator.class,
      description =
          "How long a start may take, unless it makes progress or earlier ones took longer.")
  @Nullable String promoteDeadline;

  @Option(
      names = "--demote-deadline",
      paramLabel = "DURATION",
      preprocessor = Validator.class,
      description = "How long a planned handover waits for the holder to stop; at most 24h.")
  @Nullable String demoteDeadline;

  @Option(
      names = "--on-demote-deadline",
      paramLabel = "ACTION",
      preprocessor = Validator.class,
      description = "What happens at the demote deadline: force the stop, or abort the handover.")
  @Nullable String onDemoteDeadline;

  @Option(
      names = "--on-coordinator-loss",
      paramLabel = "POLICY",
      preprocessor = Validator.class,
      description =
          "What a holder does if no coordinator responds: stop, hold-if-fenced, or"
              + " hold-if-peers-agree (first give every member --survive-outages).")
  @Nullable String onCoordinatorLoss;

  @Option(
      names = "--max-silence",
      paramLabel = "DURATION",
      preprocessor = Validator.class,
      description = "How long work may show no progress before it has failed; 0s for no limit.")
  @Nullable String maxSilence;

  @Option(
      names = "--cross-zone-failover",
      paramLabel = "MODE",
      preprocessor = Validator.class,
      description = "How a slot moves to another zone: automatic, or manual (only by an operator).")
  @Nullable String crossZoneFailover;

  @Option(
      names = "--lock-delay",
      paramLabel = "DURATION",
      preprocessor = Validator.class,
      description =
          "How long a slot, lock or job stays free if its holder did not report that it had stopped.")
  @Nullable String lockDelay;

  @Option(
      names = "--replication",
      paramLabel = "MODE",
      preprocessor = Validator.class,
      description =
          "How the members replicate their data: none, asynchronous or synchronous. With"
              + " replication, the defaults of the other settings suit a database.")
  @Nullable String replication;

  @Option(
      names = "--position-wait",
      paramLabel = "DURATION",
      preprocessor = Validator.class,
      description = "With replication, how long a failover waits for fresh positions.")
  @Nullable String positionWait;

  @Option(
      names = "--catch-up-deadline",
      paramLabel = "DURATION",
      preprocessor = Validator.class,
      description =
          "With replication, how long a planned handover waits for its target to catch up.")
  @Nullable String catchUpDeadline;

  @Option(
      names = "--sync-timeout",
      paramLabel = "DURATION",
      preprocessor = Validator.class,
      description =
          "How long a synchronous standby may hold up writes before it leaves the in-sync set.")
  @Nullable String syncTimeout;

  @Option(
      names = "--last-standby-timeout",
      paramLabel = "DURATION",
      preprocessor = Validator.class,
      description =
          "Keep the last synchronous standby until it has made no progress for this long.")
  @Nullable String lastStandbyTimeout;

  @Option(
      names = "--min-in-sync",
      paramLabel = "N",
      preprocessor = Validator.class,
      description = "Copies that must have a write before it is acknowledged, with the primary's.")
  @Nullable String minInSync;

  @Option(
      names = "--max-in-sync",
      paramLabel = "N",
      preprocessor = Validator.class,
      description = "Maximum size of the in-sync set, with the primary.")
  @Nullable String maxInSync;

  @Option(
      names = "--retain-absent",
      paramLabel = "DURATION",
      preprocessor = Validator.class,
      description = "How long the primary retains its log for a member that has left.")
  @Nullable String retainAbsent;

  @Option(
      names = "--max-lag",
      paramLabel = "N",
      preprocessor = Validator.class,
      description = "How far behind a member may be and still take over, or any.")
  @Nullable String maxLag;

  @Option(
      names = "--gather",
      paramLabel = "DURATION",
      preprocessor = Validator.class,
      description = "How long a new or restarting group waits for more members.")
  @Nullable String gather;

  @Option(
      names = "--stall-timeout",
      paramLabel = "DURATION",
      preprocessor = Validator.class,
      description = "How long a primary that cannot commit keeps its role.")
  @Nullable String stallTimeout;

  @Spec private @Nullable CommandSpec options;

  /** Refuses an invalid value while the command line is parsed. A converter gets no name. */
  static final class Validator implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
        Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> info) {
      if (!words.isEmpty()) {
        read((OptionSpec) option, words.peek(), GroupSpec.newBuilder());
      }
      return false;
    }
  }

  /** Returns a spec that has only the given settings. */
  public GroupSpec spec() {
    GroupSpec.Builder spec = GroupSpec.newBuilder();
    for (OptionSpec option : Objects.requireNonNull(options).options()) {
      if (option.getValue() instanceof String text) {
        read(option, text, spec);
      }
    }
    return spec.build();
  }

  /** Returns the given options as {@code KEY=VALUE}. */
  List<String> assignments() {
    return Objects.requireNonNull(options).options().stream()
        .filter(option -> option.getValue() != null)
        .map(option ->
            option.longestName().substring("--".length()) + "=" + option.<String>getValue())
        .toList();
  }

  private static void read(OptionSpec option, String text, GroupSpec.Builder spec) {
    String name = option.longestName();
    try {
      WireField field = WireField.named(GroupKey.Section.GROUP, name.substring("--".length()));
      field.read(spec, text);
      if (field.isZeroTimeout(spec)) {
        throw new IllegalArgumentException("'" + text + "' must be greater than 0");
      }
    } catch (IllegalArgumentException invalid) {
      throw new ParameterException(
          option.command().commandLine(),
          "Invalid value for option '" + name + "': " + invalid.getMessage());
    }
  }
}
