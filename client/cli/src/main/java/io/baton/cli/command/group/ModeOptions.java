package io.baton.cli.command.group;

import io.baton.files.internal.GroupKey;
import io.baton.files.internal.WireField;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that set a new group's mode. */
public final class ModeOptions {
  @Option(
      names = "--mode",
      paramLabel = "MODE",
      converter = ModeConverter.class,
      description =
          "Group mode: active-passive (the default), n-active, sharded or all-active. Cannot be"
              + " changed later.")
  Mode mode = Mode.MODE_UNSPECIFIED;

  @Option(
      names = "--slots",
      paramLabel = "N",
      description = "The number of active members (n-active) or of shards (sharded).")
  @Nullable Integer slots;

  /** Accepts the same words as a group file. */
  static final class ModeConverter implements ITypeConverter<Mode> {
    @Override
    public Mode convert(String text) {
      GroupSpec.Builder spec = GroupSpec.newBuilder();
      try {
        WireField.of(GroupKey.MODE).read(spec, text);
      } catch (IllegalArgumentException invalid) {
        throw new TypeConversionException(String.valueOf(invalid.getMessage()));
      }
      return spec.getMode();
    }
  }

  /** Returns the given options as {@code KEY=VALUE}. */
  List<String> assignments() {
    GroupSpec spec = GroupSpec.newBuilder().setMode(mode).build();
    return Stream.concat(
            WireField.of(GroupKey.MODE).plainText(spec).map(word -> "mode=" + word).stream(),
            Stream.ofNullable(slots).map(count -> "slots=" + count))
        .toList();
  }

  /** Returns the spec with the mode and the slots. Throws a usage error if they do not match. */
  public GroupSpec applyTo(GroupSpec spec) {
    boolean needsSlots = mode == Mode.MODE_N_ACTIVE || mode == Mode.MODE_SHARDED;
    if (needsSlots && (slots == null || slots < 1)) {
      throw CommandFailure.usage("this mode needs --slots N, a whole number above 0");
    }
    if (!needsSlots && slots != null) {
      throw CommandFailure.usage("--slots needs --mode n-active or --mode sharded");
    }
    return spec.toBuilder().setMode(mode).setSlots(slots == null ? 0 : slots).build();
  }
}
