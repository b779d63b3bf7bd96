package io.baton.cli.output;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.util.JsonFormat;
import io.baton.tls.TerminalText;
import java.io.UncheckedIOException;

/**
 * Formats API messages with the proto3 JSON mapping, in which 64-bit numbers are strings. Fields
 * with default values are included, so that scripts can rely on their presence.
 */
public final class ProtoJson {
  private static final JsonFormat.Printer PRETTY =
      JsonFormat.printer().alwaysPrintFieldsWithNoPresence();
  private static final JsonFormat.Printer LINE = PRETTY.omittingInsignificantWhitespace();

  private ProtoJson() {}

  public static String pretty(MessageOrBuilder message) {
    return print(PRETTY, message);
  }

  public static String line(MessageOrBuilder message) {
    return print(LINE, message);
  }

  private static String print(JsonFormat.Printer printer, MessageOrBuilder message) {
    try {
      return TerminalText.escapeLines(printer.print(message));
    } catch (InvalidProtocolBufferException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }
}
