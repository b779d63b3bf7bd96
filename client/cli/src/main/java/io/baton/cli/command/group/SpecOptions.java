package io.baton.cli.command.group;

import io.baton.files.Quantities;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.OnDemoteDeadline;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that set fields of a group's spec. */
final class SpecOptions {
  @Option(
      names = "--ttl",
      paramLabel = "DURATION",
      description = "Lease TTL: how long a member keeps its lease without renewing it.")
  Duration ttl = Duration.ZERO;

  @Option(
      names = "--promote-deadline",
      paramLabel = "DURATION",
      description = "How long a member may take to become active.")
  Duration promote = Duration.ZERO;

  @Option(
      names = "--demote-deadline",
      paramLabel = "DURATION",
      description = "How long a planned handover waits for the holder to stop; at most 24h.")
  Duration demote = Duration.ZERO;

  @Option(
      names = "--on-demote-deadline",
      paramLabel = "ACTION",
      converter = ActionConverter.class,
      description = "What happens at the demote deadline: force the stop, or abort the handover.")
  OnDemoteDeadline onDemoteDeadline = OnDemoteDeadline.ON_DEMOTE_DEADLINE_UNSPECIFIED;

  /** Accepts the same words as a group file. */
  static final class ActionConverter implements ITypeConverter<OnDemoteDeadline> {
    @Override
    public OnDemoteDeadline convert(String text) {
      try {
        return Quantities.choice(
            text,
            new TreeMap<>(
                Map.of(
                    "force", OnDemoteDeadline.ON_DEMOTE_DEADLINE_FORCE,
                    "abort", OnDemoteDeadline.ON_DEMOTE_DEADLINE_ABORT)));
      } catch (IllegalArgumentException invalid) {
        throw new TypeConversionException(String.valueOf(invalid.getMessage()));
      }
    }
  }

  boolean isEmpty() {
    return spec().equals(GroupSpec.getDefaultInstance());
  }

  GroupSpec spec() {
    GroupSpec.Builder spec = GroupSpec.newBuilder();
    if (onDemoteDeadline != OnDemoteDeadline.ON_DEMOTE_DEADLINE_UNSPECIFIED) {
      spec.setOnDemoteDeadline(onDemoteDeadline);
    }
    return spec.setTtlMillis(ttl.toMillis())
        .setPromoteMillis(promote.toMillis())
        .setDemoteMillis(demote.toMillis())
        .build();
  }
}
