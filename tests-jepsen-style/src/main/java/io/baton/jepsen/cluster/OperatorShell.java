package io.baton.jepsen.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An operator's shell in a directory, with {@code baton} on its path. */
public record OperatorShell(Path home, Path directory, Map<String, String> environment) {
  private static final long PATIENCE_MINUTES = 3;

  /** In a cluster's directory, beside its {@code baton.yaml}. */
  public static OperatorShell of(LocalCluster cluster) {
    return new OperatorShell(
        ClusterPlan.of(1).home(),
        cluster.directory(),
        Map.of("BATON_ENDPOINTS", String.join(",", cluster.endpoints())));
  }

  /** As on the machine of one of its coordinators. */
  public static OperatorShell at(LocalCluster cluster, int index) {
    return of(cluster)
        .with("BATON_NODE_ID", cluster.id(index))
        .with("BATON_NODE_DATA_DIR", cluster.dataDirectory(index).toString());
  }

  /** The same with one more variable. */
  public OperatorShell with(String name, String value) {
    Map<String, String> more = new HashMap<>(environment);
    more.put(name, value);
    return new OperatorShell(home, directory, more);
  }

  /** The lines to type that a page of the manual has under a heading. */
  public String lines(String page, String heading) {
    try {
      Matcher block =
          Pattern.compile("(?s)\n## " + Pattern.quote(heading) + "\n.*?```sh\n(.*?)```")
              .matcher(Files.readString(home.resolve("../../../docs").resolve(page)));
      if (!block.find()) {
        throw new IllegalStateException(page + " has nothing to type under " + heading);
      }
      return block.group(1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Types those lines. */
  public String follow(String page, String heading) throws InterruptedException {
    return type(lines(page, heading));
  }

  /**
   * Returns what the lines print.
   *
   * @throws IllegalStateException one of them fails
   */
  public String type(String lines) throws InterruptedException {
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
      boolean well =
          process.waitFor(PATIENCE_MINUTES, TimeUnit.MINUTES) && process.exitValue() == 0;
      String said = Files.readString(output);
      if (!well) {
        throw new IllegalStateException(lines + "\nfailed:\n" + said);
      }
      return said;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      process.destroyForcibly();
    }
  }

  /** The flags of a coordinator whose certificate is in that directory. */
  public static List<String> tlsFlags(Path keys, String mode) {
    return List.of(
        "--tls.ca=" + keys.resolve("ca.crt"),
        "--tls.cert=" + keys.resolve("tls.crt"),
        "--tls.key=" + keys.resolve("tls.key"),
        "--tls.mode=" + mode);
  }
}
