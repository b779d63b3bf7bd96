package io.baton.jepsen.kubernetes.node;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs the command of "kubectl exec" once the client has opened all streams. */
final class ExecSession implements Consumer<SpdyStream> {
  private static final String SUCCESS = "{\"status\": \"Success\"}";

  private final ProcessBuilder command;
  private final long streamCount;
  private final Map<String, SpdyStream> streams = new HashMap<>();

  ExecSession(ContainerProcess container, Map<String, List<String>> query) throws IOException {
    if (query.containsKey("tty")) {
      throw new IOException("the kubelet stand-in does not support terminals; omit -t");
    }
    command = container.exec(query.getOrDefault("command", List.of()));
    // One more stream, named "error", carries the exit code.
    streamCount = 1 + Stream.of("input", "output", "error").filter(query::containsKey).count();
  }

  @Override
  public void accept(SpdyStream stream) {
    streams.put(stream.header("streamtype"), stream);
    if (streams.size() == streamCount) {
      Background.start("exec", this::run);
    }
  }

  private void run() throws IOException, InterruptedException {
    Process process = command.start();
    SpdyStream stdin = streams.get("stdin");
    Background.start(
        "stdin",
        () -> {
          try (OutputStream input = process.getOutputStream()) {
            if (stdin != null) {
              stdin.receive(input);
            }
          }
        });
    Thread errors = Background.start("stderr", () -> forward(process.getErrorStream(), "stderr"));
    forward(process.getInputStream(), "stdout");
    errors.join();
    int exitCode = process.waitFor();
    requireNonNull(streams.get("error")).respond(exitCode == 0 ? SUCCESS : failure(exitCode));
  }

  private void forward(InputStream output, String name) throws IOException, InterruptedException {
    SpdyStream stream = streams.get(name);
    try (output) {
      if (stream == null) {
        output.transferTo(OutputStream.nullOutputStream());
      } else {
        stream.respond(output);
      }
    }
  }

  private static String failure(int exitCode) {
    return """
        {"status": "Failure", "reason": "NonZeroExitCode",
         "details": {"causes": [{"reason": "ExitCode", "message": "%d"}]}}
        """
        .formatted(exitCode);
  }
}
