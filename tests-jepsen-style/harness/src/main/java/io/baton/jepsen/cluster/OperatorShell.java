package io.baton.jepsen.cluster;

import io.baton.jepsen.machine.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Runs shell commands as an operator would, in a given directory and with {@code baton} on the
 * path.
 */
public record OperatorShell(Path home, Path directory, Map<String, String> environment) {
  private static final long TIMEOUT_MINUTES = 3;

  /** Returns a shell in the cluster's directory, which contains {@code baton.yaml}. */
  public static OperatorShell of(LocalCluster cluster) {
    return new OperatorShell(
        ClusterPlan.of(1).home(),
        cluster.directory(),
        Map.of("BATON_ENDPOINTS", String.join(",", cluster.endpoints())));
  }

  /** Returns a shell with the environment of one coordinator's machine. */
  public static OperatorShell at(LocalCluster cluster, int index) {
    return of(cluster)
        .with("BATON_NODE_ID", cluster.id(index))
        .with("BATON_NODE_DATA_DIR", cluster.dataDirectory(index).toString());
  }

  /** Returns a copy with an additional environment variable. */
  public OperatorShell with(String name, String value) {
    Map<String, String> more = new HashMap<>(environment);
    more.put(name, value);
    return new OperatorShell(home, directory, more);
  }

  /**
   * Runs the commands and returns their output.
   *
   * @throws IllegalStateException if a command fails or times out
   */
  public String run(String lines) throws InterruptedException {
    Path output = directory.resolve("console.log");
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-ec", lines)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    shell.environment().putAll(environment);
    shell.environment().put("PATH", home.resolve("bin") + ":" + System.getenv("PATH"));
    Process process = ChildProcess.start("console", shell).process();
    try {
      boolean succeeded =
          process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES) && process.exitValue() == 0;
      String text = Files.readString(output);
      if (!succeeded) {
        throw new IllegalStateException(lines + "\nfailed:\n" + text);
      }
      return text;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      process.destroyForcibly();
    }
  }

  /**
   * Waits until {@code baton status --check} is OK, as it must be after the setup of every guide. A
   * slow disk is the test machine's fault, and a network without TLS is the test's choice.
   */
  public void awaitStatusOk() throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(TIMEOUT_MINUTES);
    while (true) {
      try {
        run("baton status --check --ignore disk-slow,insecure --timeout 1m");
        return;
      } catch (IllegalStateException notOk) {
        if (System.nanoTime() - deadline > 0) {
          throw notOk;
        }
      }
      TimeUnit.SECONDS.sleep(1);
    }
  }

  /** Returns the TLS flags for a coordinator whose certificate files are in the given directory. */
  public static List<String> tlsFlags(Path keys, String mode) {
    return List.of(
        "--tls.ca=" + keys.resolve("ca.crt"),
        "--tls.cert=" + keys.resolve("tls.crt"),
        "--tls.key=" + keys.resolve("tls.key"),
        "--tls.mode=" + mode);
  }
}
