package io.baton.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Creates certificates with the {@code openssl} command, as users with their own CA do. */
public final class OpenSsl {
  /** The key type that most tests use. */
  public static final String P256 = "ec -pkeyopt ec_paramgen_curve:P-256";

  private OpenSsl() {}

  /**
   * Creates a root CA in the directory, as {@code tls.crt} and {@code tls.key}, and returns the
   * directory.
   */
  public static Path root(Path directory, String keyType, int days)
      throws IOException, InterruptedException {
    request(
        directory,
        keyType,
        "/CN=root",
        days,
        List.of("-addext", "basicConstraints=critical,CA:TRUE"));
    return directory;
  }

  /**
   * Writes {@code tls.key}, {@code tls.crt} and {@code ca.crt} to the directory, and returns the
   * directory. The certificate is valid for 127.0.0.1 and for 365 days.
   *
   * @param keyType the arguments of {@code -newkey}
   */
  public static Path issue(
      Path ca, Path directory, String keyType, String subject, String... extensions)
      throws IOException, InterruptedException {
    List<String> options = new ArrayList<>(List.of("-addext", "subjectAltName=IP:127.0.0.1"));
    options.addAll(List.of("-CA", ca + "/tls.crt", "-CAkey", ca + "/tls.key"));
    for (String extension : extensions) {
      options.addAll(List.of("-addext", extension));
    }
    request(directory, keyType, subject, 365, options);
    Files.writeString(directory.resolve("ca.crt"), Files.readString(ca.resolve("tls.crt")));
    return directory;
  }

  private static void request(
      Path directory, String keyType, String subject, int days, List<String> options)
      throws IOException, InterruptedException {
    String line =
        "openssl req -config /dev/null -x509 -nodes -keyout tls.key -out tls.crt -days %s -newkey %s";
    List<String> command = new ArrayList<>(List.of(line.formatted(days, keyType).split(" ", -1)));
    command.addAll(List.of("-subj", subject));
    command.addAll(options);
    execute(directory, command);
  }

  /**
   * Runs {@code openssl} in the directory with arguments that spaces separate, and returns its
   * output.
   */
  public static String run(Path directory, String arguments)
      throws IOException, InterruptedException {
    return execute(directory, List.of(("openssl " + arguments).split(" ", -1)));
  }

  private static String execute(Path directory, List<String> command)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command)
            .directory(Files.createDirectories(directory).toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(command + " failed: " + output);
    }
    return output;
  }
}
