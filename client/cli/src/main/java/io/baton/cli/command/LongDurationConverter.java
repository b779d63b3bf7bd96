package io.baton.cli.command;

import io.baton.files.Quantities;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses an option that can be months long, so that {@code 3M} must not be read as minutes. */
public final class LongDurationConverter implements ITypeConverter<Duration> {
  @Override
  public Duration convert(String text) {
    try {
      Duration duration = Quantities.longDuration(text);
      if (duration.isZero()) {
        throw new TypeConversionException("'" + text + "' must be greater than zero");
      }
      return duration;
    } catch (IllegalArgumentException invalid) {
      throw new TypeConversionException(String.valueOf(invalid.getMessage()));
    }
  }
}
