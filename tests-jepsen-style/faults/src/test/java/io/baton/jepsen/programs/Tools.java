package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.security.auth.module.UnixSystem;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs the machine's programs, and reads what they leave behind. */
final class Tools {
  static final boolean ROOT = new UnixSystem().getUid() == 0;

  private static final int TIMEOUT_SECONDS = 120;

  /** How a program ended. The output includes standard error. */
  record Result(int exitCode, String output) {}

  private Tools() {}

  /** Runs a program to its end. */
  static Result run(ProcessBuilder program) throws IOException, InterruptedException {
    Path output = Files.createTempFile("output", "");
    Process process =
        program
            .redirectInput(new File("/dev/null"))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      boolean ended = process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      assertThat(ended).as("%s ends; it printed:%n%s", program.command(), text(output)).isTrue();
      return new Result(process.exitValue(), text(output));
    } finally {
      process.destroyForcibly();
      Files.delete(output);
    }
  }

  /** Runs a program that has to succeed, and returns its output. */
  static String output(List<String> line) throws IOException, InterruptedException {
    Result result = run(new ProcessBuilder(line));
    assertThat(result.exitCode()).as("exit code of %s:%n%s", line, result.output()).isZero();
    return result.output();
  }

  static String output(String... line) throws IOException, InterruptedException {
    return output(List.of(line));
  }

  /**
   * Returns a command line for {@code unshare}, which needs a user namespace unless run by root.
   */
  static List<String> unshare(String... arguments) {
    return concat(ROOT ? List.of("unshare") : List.of("unshare", "--map-root-user"), arguments);
  }

  static List<String> concat(List<String> first, String... rest) {
    List<String> all = new ArrayList<>(first);
    all.addAll(List.of(rest));
    return all;
  }

  /** Returns whether any process holds a {@code flock} on the file. */
  static boolean isLocked(Path file) throws IOException, InterruptedException {
    return run(new ProcessBuilder("flock", "--nonblock", file.toString(), "true")).exitCode() != 0;
  }

  /** Returns the file's content, or an empty string if it does not exist yet. */
  static String text(Path file) throws IOException {
    return Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
  }

  /** Returns the body of a page on the loopback interface, if the server responds with 200. */
  static Optional<String> get(int port, String path) {
    try {
      HttpURLConnection request =
          (HttpURLConnection)
              URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
      request.setRequestProperty("Connection", "close");
      request.setReadTimeout(TIMEOUT_SECONDS * 1_000);
      try (InputStream body = request.getInputStream()) {
        return Optional.of(new String(body.readAllBytes(), StandardCharsets.UTF_8));
      }
    } catch (IOException unavailable) {
      return Optional.empty();
    }
  }

  /** Copies one of this package's resources into the directory. */
  static Path resource(String name, Path directory) throws IOException {
    Path file = directory.resolve(name);
    if (!Files.exists(file)) {
      try (InputStream content = Objects.requireNonNull(Tools.class.getResourceAsStream(name))) {
        Files.copy(content, file);
      }
    }
    return file;
  }

  /** Compiles one of this package's C programs into the directory, and returns the executable. */
  static String compile(String name, Path directory) throws IOException, InterruptedException {
    String executable = directory.resolve(name).toString();
    String source = resource(name + ".c", directory).toString();
    output("gcc", "-Wall", "-Wextra", "-Werror", "-pthread", "-o", executable, source);
    return executable;
  }
}
