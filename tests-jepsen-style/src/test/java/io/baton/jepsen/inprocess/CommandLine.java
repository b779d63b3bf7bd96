package io.baton.jepsen.inprocess;

import io.baton.cli.Main;
import io.baton.cli.output.ProcessStreams;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The result of one run of the {@code baton} CLI.
 *
 * @param said the combined standard output and standard error
 */
public record CommandLine(int status, String said) {
  private static final String PATIENCE = "5m";

  /**
   * Runs the CLI in this process against the given coordinator, with a much longer timeout than the
   * default.
   */
  public static CommandLine run(TimelessCoordinator coordinator, String... words) {
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
    Map<String, String> environment =
        Map.of("BATON_ENDPOINTS", coordinator.endpoint(), "USER", "test", "HOSTNAME", "here");
    int status =
        new Main(new ProcessStreams(out, out, InputStream.nullInputStream(), false, environment))
            .run(
                Stream.concat(Stream.of(words), Stream.of("--timeout", PATIENCE))
                    .toArray(String[]::new));
    return new CommandLine(status, said.toString(StandardCharsets.UTF_8));
  }
}
