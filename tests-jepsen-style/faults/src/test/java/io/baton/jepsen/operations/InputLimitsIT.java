package io.baton.jepsen.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.CommandResult;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs {@code bin/baton} with a heap of 96 MB on every kind of file that it reads, at the limit
 * that docs/reference/input.md states and at ten times that limit. Each run must end with a result
 * or a one-line refusal, never with a stack trace.
 */
@Tag(Tier.SOAK)
@Tag(Area.FUZZING)
@WithTestbed
final class InputLimitsIT {
  private static final int MB = 1 << 20;
  private static final String OK = "^ok$";
  private static final String ANY = ".";
  private static final String TOO_LARGE = "larger than";
  private static final String APPLY = "cat input | baton apply --dry-run -f -";
  private static final String CHECK = "baton server --check --config ";

  /** Creates an input of the given size, and runs Baton on it. */
  private interface Attempt {
    CommandResult run(int size) throws Exception;
  }

  private final SoftAssertions softly = new SoftAssertions();
  private Testbed testbed;
  private LocalCluster cluster;
  private Machine machine;
  private String configuration;

  @BeforeEach
  void prepare(Testbed given) {
    testbed = given;
    cluster =
        testbed.prepareCluster(
            ClusterPlan.of(1)
                .withJvmOptions("-Xmx96m")
                .withFlags("--advanced.snapshot-interval=1s"));
    machine = testbed.machine("inputs");
    configuration =
        "cluster: trials\ncoordinators: [{id: n1, api: '%s', http: '%s', raft: '%s'}]\n"
            .formatted(cluster.apiAddress(0), cluster.httpAddress(0), cluster.raftAddress(0));
    machine.write("baton.yaml", configuration);
  }

  @AfterEach
  void reportFailures() {
    softly.assertAll();
  }

  @Test
  void groupFiles() throws Exception {
    startCoordinator();
    for (String command :
        List.of(
            "baton apply -f input",
            APPLY,
            "baton group diff -f input",
            "VISUAL='cp input' baton group edit g",
            "baton lock g a --create-group input -- true")) {
      limit(command, 16 * MB, OK, TOO_LARGE, size -> run(pad("group: g\n", size), command));
    }
    Attempt groups = size -> run(join(size / 32, "\n", "- {group: g%09d, ttl: 10s}"), APPLY);
    check("10,000 groups", OK, groups.run(320_000));
    limit("a file full of groups", 16 * MB, "larger heap", TOO_LARGE, groups);
    // Each group has 4,005 keys and values.
    String first = "- {group: g, members: &m {" + join(1000, ",", "m%d: {priority: 1}") + "}}\n";
    limit(
        "aliases",
        5_000_000,
        OK + "|larger heap",
        "keys and values",
        size -> run(first + join(size / 4005 - 1, "\n", "- {group: g%d, members: *m}"), APPLY));
    limit(
        "one value",
        131_072,
        "not a duration",
        "longer than",
        size -> run("group: g\nttl: " + "1".repeat(size), APPLY));
    limit(
        "nesting",
        100,
        "expected keys",
        "levels deep",
        size -> run("[\n".repeat(size) + "]\n".repeat(size), APPLY));
  }

  @Test
  void configurationFiles() throws Exception {
    for (String command : List.of(CHECK + "input", "cat input | " + CHECK + "-")) {
      limit(command, MB, OK, TOO_LARGE, size -> run(pad(configuration, size), command));
    }
    limit(
        "values",
        49_000,
        "unknown key",
        "keys and values",
        size -> run(configuration + "unknown: [" + "1,".repeat(size) + "]", CHECK + "input"));
    check("an endless file", TOO_LARGE, run(CHECK + "/dev/zero"));
  }

  @Test
  void backups() throws Exception {
    startCoordinator();
    check(
        "an intact backup", OK, run("baton snapshot save backup && baton snapshot verify backup"));
    // The limit is a quarter of the heap, of which the JVM reports a little less than 96 MB.
    for (String command :
        List.of("verify input", "verify - <input", "restore input --config baton.yaml")) {
      limit(
          command,
          23 * MB,
          "checksum",
          TOO_LARGE,
          size -> extended("backup", size, "snapshot " + command));
    }
    check(
        "another file",
        "not a Baton backup",
        extended("baton.yaml", 200 * MB, "snapshot verify input"));

    // A small backup with a valid checksum, whose first entity is 200 MB long.
    ByteArrayOutputStream backup = new ByteArrayOutputStream();
    backup.writeBytes("baton backup 1\n".getBytes(UTF_8));
    try (OutputStream content = new GZIPOutputStream(backup)) {
      content.write(ByteBuffer.allocate(14 + 200 * MB).putInt(10, 200 * MB).array());
    }
    backup.writeBytes(MessageDigest.getInstance("SHA-256").digest(backup.toByteArray()));
    Files.write(machine.directory().resolve("input"), backup.toByteArray());
    check("a backup that expands", "larger heap", run("baton snapshot verify input"));
  }

  @Test
  void credentials() throws Exception {
    check(
        "the setup",
        OK,
        run(
            """
            baton certs init --ca ca
            baton certs issue coordinator-n1 --host 127.0.0.1 --ca ca --to node
            baton certs issue admin --ca ca --to user
            mkdir bearer && cp ca/ca.crt bearer && echo example >bearer/token
            """));
    cluster.configure(0, OperatorShell.tlsFlags(machine.directory().resolve("node"), "require"));
    cluster.start(0);
    String client = "BATON_CREDENTIALS=copy baton groups --timeout 60s";
    String server =
        CHECK + "baton.yaml --tls.ca=copy/ca.crt --tls.cert=copy/tls.crt --tls.key=copy/tls.key";
    for (String file : List.of("ca.crt", "tls.crt", "tls.key")) {
      limitOfCopy("user", file, MB, OK, client);
      limitOfCopy("node", file, MB, OK, server);
    }
    limitOfCopy("bearer", "token", 4096, OK + "|authenticat", client);
    for (String file : List.of("ca.crt", "ca.key")) {
      limitOfCopy("ca", file, MB, OK, "baton certs issue bob --ca copy --to issued");
    }
    limitOfCopy("user", "tls.crt", MB, OK, "baton certs issue admin --ca ca --to copy");
  }

  /** Runs the command on a copy of the directory, in which one file is padded with empty lines. */
  private void limitOfCopy(String directory, String file, int limit, String atLimit, String command)
      throws Exception {
    String text = Files.readString(machine.directory().resolve(directory).resolve(file));
    String copy =
        "rm -rf copy issued; cp -r %s copy; cat input >copy/%s; ".formatted(directory, file);
    limit(
        directory + "/" + file,
        limit,
        atLimit,
        TOO_LARGE,
        size -> run(text + "\n".repeat(size - text.length()), copy + command));
  }

  @Test
  void otherFiles() throws Exception {
    startCoordinator();
    // The last line is invalid, so that the command ends after reading the file.
    String router =
        "KUBERNETES_MASTER=http://%s KUBERNETES_AUTH_TRYSERVICEACCOUNT=false KUBECONFIG=input baton lb kubernetes g --service g"
            .formatted(cluster.httpAddress(0));
    limit(
        "kubeconfig",
        3 * MB,
        "Kubernetes configuration",
        TOO_LARGE,
        size -> run(pad("kind: Config\n", size - 3) + "\n]\n", router));
    // Neither the JVM nor Baton may expand an argument file.
    for (String command : List.of("@input", "server @input")) {
      check(command, "@input", extended("baton.yaml", 200 * MB, command));
    }
  }

  @Test
  void dataDirectory() throws Exception {
    startCoordinator();
    testbed.admin().create("data", 5_000);
    String snapshot = "ls " + cluster.dataDirectory(0) + "/store/snapshots/*[0-9]/CURRENT";
    await().atMost(Duration.ofMinutes(1)).until(() -> run(snapshot).exitCode() == 0);
    var _ = cluster.terminate(0);
    for (String file :
        List.of(
            "baton.marker",
            "baton.restored",
            "raft-meta",
            "raft-meta.copy",
            "raft-meta.conf",
            "raft-meta.conf.copy",
            "CURRENT")) {
      limit(file, MB, ANY, TOO_LARGE, size -> startOnExtended(file, size));
    }
    for (String file : List.of("log_*", "MANIFEST-*")) {
      limit(file, 46 * MB, ANY, TOO_LARGE, size -> startOnExtended(file, size));
    }
    limit(
        "recover",
        46 * MB,
        OK,
        OK,
        size -> {
          extendData("log_*", size);
          return run(
              "rm -f recovered; baton recover --config baton.yaml --node.data-dir $PWD/copy --to recovered --yes");
        });
    // These files have no limit, because they are never read into the heap as a whole.
    for (String file : List.of("committed", "*.sst")) {
      check(file, ANY, startOnExtended(file, 200 * MB));
    }
  }

  /** Copies the data directory, and extends the matching files with zeros. */
  private void extendData(String pattern, int size) {
    machine.run("rm -rf copy; cp -r " + cluster.dataDirectory(0) + " copy");
    if (pattern.equals("baton.restored")) {
      machine.write("copy/baton.restored", "");
    } else if (pattern.equals("raft-meta.copy")) {
      machine.run("find copy -name raft-meta -exec truncate -s 0 {} +"); // Only then is it read.
    }
    assertThat(
            machine.run(
                "find copy -name '%s' -print -exec truncate -s %d {} +".formatted(pattern, size)))
        .as(pattern)
        .isNotEmpty();
  }

  /** Returns the exit code 0 if the coordinator starts to serve. */
  private CommandResult startOnExtended(String pattern, int size) throws Exception {
    extendData(pattern, size);
    Files.deleteIfExists(machine.log("server"));
    ChildProcess server =
        machine.start(
            "server", shell("exec baton server --config baton.yaml --node.data-dir=$PWD/copy"));
    Await.until(
        "the coordinator to serve or exit",
        Duration.ofMinutes(2),
        () -> !server.isAlive() || machine.readLog("server").contains("serving: "));
    int exitCode = server.exitCode().orElse(0);
    server.kill9();
    return new CommandResult(exitCode, machine.readLog("server"));
  }

  private void startCoordinator() throws InterruptedException {
    cluster.start(0);
    cluster.awaitServing();
  }

  private void limit(String name, int limit, String atLimit, String above, Attempt attempt)
      throws Exception {
    check(name + " at the limit", atLimit, attempt.run(limit));
    check(name + " at ten times the limit", above, attempt.run(10 * limit));
  }

  /** Checks the outcome, which is "ok" or the refusal, against a regular expression. */
  private void check(String name, String expected, CommandResult result) {
    // A server's log lines, which start with the date, are not part of the refusal.
    String outcome =
        result.exitCode() == 0
            ? "ok"
            : result.output().replaceAll("(?m)^\\d{4}-\\d\\d-.*\n?", "").strip();
    System.out.printf("%s: %.240s%n", name, outcome);
    softly.assertThat(result.exitCode()).as(name).isLessThan(124);
    softly
        .assertThat(outcome)
        .as(name)
        .containsPattern(expected)
        .hasLineCount(1)
        .hasSizeLessThan(2_000);
    softly
        .assertThat(result.output() + machine.readLog("out"))
        .as(name)
        .doesNotContainPattern(
            "(?m)^\\s+at .*\\(|OutOfMemoryError|StackOverflowError|unexpected error");
  }

  private CommandResult extended(String file, int size, String arguments) {
    return run("cp %s input; truncate -s %d input; baton %s".formatted(file, size, arguments));
  }

  private CommandResult run(String input, String script) {
    machine.write("input", input);
    return run(script);
  }

  /** Returns the standard error, and writes the standard output to the log "out". */
  private CommandResult run(String script) {
    return machine.tryRun(shell("exec >" + machine.log("out") + "; " + script));
  }

  private List<String> shell(String script) {
    return List.of(
        "env",
        "PATH=" + ClusterPlan.of(1).home().resolve("bin") + ":" + System.getenv("PATH"),
        "BATON_HEAP=96m",
        "BATON_JAVA_OPTS=-Xmx96m",
        "BATON_NODE_ID=n1",
        "BATON_NODE_DATA_DIR=" + machine.directory().resolve("unused"),
        "BATON_ENDPOINTS=" + cluster.apiAddress(0),
        "bash",
        "-ec",
        script);
  }

  private static String pad(String text, int size) {
    String comment = "# A comment that makes the file larger.\n";
    return (text + comment.repeat(size / comment.length() + 1)).substring(0, size);
  }

  private static String join(int count, String separator, String format) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(format::formatted)
        .collect(Collectors.joining(separator));
  }
}
