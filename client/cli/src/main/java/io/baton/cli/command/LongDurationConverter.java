package io.baton.cli.command;

import io.baton.cli.output.InputRules;
import io.baton.cli.output.ProcessStreams;
import io.baton.files.Ambiguity;
import io.baton.files.Quantities;
import java.time.Duration;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses an option that can be months long, so that {@code 3M} must not be read as minutes. */
public final class LongDurationConverter implements ITypeConverter<Duration> {
  private final Ambiguity ambiguity;

  private LongDurationConverter(Ambiguity ambiguity) {
    this.ambiguity = ambiguity;
  }

  /** Returns the factory that a command needs if its options name this converter. */
  static CommandLine.IFactory factory(ProcessStreams streams) {
    return new CommandLine.IFactory() {
      @Override
      public <K> K create(Class<K> type) throws Exception {
        return type == LongDurationConverter.class
            ? type.cast(new LongDurationConverter(InputRules.forFlags(streams)))
            : CommandLine.defaultFactory().create(type);
      }
    };
  }

  @Override
  public Duration convert(String text) {
    try {
      Duration duration = Quantities.readLongDuration(text, ambiguity);
      if (duration.isZero()) {
        throw new TypeConversionException("'" + text + "' must be greater than zero");
      }
      return duration;
    } catch (IllegalArgumentException invalid) {
      throw new TypeConversionException(String.valueOf(invalid.getMessage()));
    }
  }
}
