package io.baton.cli.command;

import com.google.gson.FormattingStyle;
import com.google.gson.GsonBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Properties;
import picocli.CommandLine.Command;

/** Implements {@code baton version}. */
@Command(name = "version", description = "Print the CLI version.")
public final class VersionCommand extends Subcommand implements Runnable {
  @Override
  public void run() {
    context.print(context.isMachineReadable() ? json() : "baton " + version());
  }

  /** Returns one line, which is also valid YAML. */
  private static String json() {
    return new GsonBuilder()
        .setFormattingStyle(FormattingStyle.COMPACT.withSpaceAfterSeparators(true))
        .create()
        .toJson(Map.of("version", version()));
  }

  public static String version() {
    Properties properties = new Properties();
    try (InputStream file =
        VersionCommand.class.getResourceAsStream("/io/baton/cli/version.properties")) {
      properties.load(file);
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
    return properties.getProperty("version", "unknown");
  }
}
