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
 * What one run of {@code baton} came to.
 *
 * @param said on both of its streams
 */
public record CommandLine(int status, String said) {
  private static final String PATIENCE = "5m";

  /** Runs it against that coordinator, in this process and with more patience than a user has. */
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
