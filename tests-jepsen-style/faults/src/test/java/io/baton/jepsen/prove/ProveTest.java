package io.baton.jepsen.prove;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code scripts/prove} in a small repository. Each check is a stub that records that it ran,
 * and then sources the file {@code verdict} next to the repository, which determines its exit code.
 */
@Tag("long")
final class ProveTest {
  private static final String LIBRARY =
      """
      root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
      fail() { echo "$*" >&2; exit 1; }
      build_tests_if_needed() { :; }
      """;

  private static final String CHECK =
      """
      #!/usr/bin/env bash
      echo "$(basename "$0") ${1:-}" >>"$BESIDE/ran"
      [[ ! -e $BESIDE/verdict ]] || source "$BESIDE/verdict"
      """;

  @TempDir Path workDirectory;
  private Path repository;

  @BeforeEach
  void makeRepository() throws Exception {
    repository = Files.createDirectory(workDirectory.resolve("repository"));
    try (Stream<Path> scripts = Files.list(Path.of("../../scripts"))) {
      for (Path script : scripts.filter(Files::isRegularFile).toList()) {
        write("scripts/" + script.getFileName(), CHECK);
      }
    }
    write("scripts/lib.sh", LIBRARY);
    write("scripts/prove", Files.readString(Path.of("../../scripts/prove")));
    write("tests-jepsen-style/mutants/quick.mutant", "# Bug.\n# rule: 1\n# catcher: simulation\n");
    write("tests-jepsen-style/mutants/real.mutant", "# Bug.\n# rule: 1\n# catcher: torture\n");
    write(".gitignore", "/.prove/\n");
    // Stubs make these tools appear to be installed.
    for (String tool :
        List.of("ip", "iptables", "gcc", "haproxy", "pg_ctlcluster", "mariadbd", "apt-get")) {
      executable(workDirectory.resolve("tools").resolve(tool), "#!/bin/sh\n");
    }
    run("git", "init", "-q");
    commit();
  }

  @Test
  void rerunsAPassedCheckOnlyIfMoreThanDocsAndTestsChanged() throws Exception {
    assertThat(prove().status()).isZero();
    assertThat(drainExecutedChecks())
        .contains("torture --mode", "simulate --every-mode", "trials crash")
        .contains("compat agent", "compat upgrade", "long-tests ")
        .contains("mutants quick", "mutants real");

    write("docs/page.md", "A page.");
    write("CHANGELOG.md", "Another.");
    commit();
    assertThat(prove().status()).isZero();
    assertThat(drainExecutedChecks()).isEmpty();

    write("coordinator/src/test/CodeTest.java", "class CodeTest {}");
    commit();
    assertThat(prove().status()).isZero();
    assertThat(drainExecutedChecks())
        .map(check -> check.split(" ", 2)[0])
        .containsExactly("properties", "long-tests");

    write("tests-jepsen-style/mutants/real.mutant", "# Other.\n# rule: 1\n# catcher: torture\n");
    commit();
    assertThat(prove().status()).isZero();
    assertThat(drainExecutedChecks()).containsExactly("mutants real");

    write("Code.java", "class Code {}");
    commit();
    assertThat(prove("--list").status()).isEqualTo(1);
    assertThat(prove("torture").status()).isZero();
    assertThat(drainExecutedChecks()).containsExactly("torture --mode");
  }

  @Test
  void aFileThatOneCheckReadsRerunsOnlyThatCheckAndIsCopiedForIt() throws Exception {
    assertThat(prove().status()).isZero();
    drainExecutedChecks();

    write("docs/operations/deployment.md", "Other commands.");
    write("tests-jepsen-style/browser/page.test.js", "// Another step.");
    write(
        "../verdict",
        "grep Other docs/operations/deployment.md && grep step tests-jepsen-style/browser/*");
    commit();

    assertThat(prove().status()).isZero();
    assertThat(drainExecutedChecks()).containsExactly("browser-test ", "installation --commit");
  }

  @Test
  void rerunsAFailedCheckOnlyIfItIsNamed() throws Exception {
    write("../verdict", "exit 1");
    assertThat(prove("trials-crash").status()).isEqualTo(1);
    Files.delete(workDirectory.resolve("verdict"));
    drainExecutedChecks();

    assertThat(prove().status()).isEqualTo(1);
    assertThat(drainExecutedChecks()).contains("trials both").doesNotContain("trials crash");
    assertThat(prove("trials-crash").status()).isZero();
    assertThat(prove().status()).isZero();
    assertThat(drainExecutedChecks()).containsExactly("trials crash");
  }

  @Test
  void rerunsAnInconclusiveCheck() throws Exception {
    write("../verdict", "exit 75");
    assertThat(prove("trials-crash").status()).isEqualTo(1);
    Files.delete(workDirectory.resolve("verdict"));

    assertThat(prove().status()).isZero();
    assertThat(drainExecutedChecks()).contains("trials crash");
  }

  @Test
  void checksCanReadTheGitHistoryFromACopyOutsideTheRepository() throws Exception {
    write("../verdict", "git cat-file -e HEAD");

    assertThat(prove("--folder", workDirectory.resolve("results").toString(), "compat").status())
        .isZero();
  }

  @Test
  void aSkippedFaultFailsTheCheckWhenRunAsRoot() throws Exception {
    write("../verdict", "echo 'skipped: a fault'");
    boolean root = run("id", "-u").said().strip().equals("0");

    assertThat(prove("torture").status()).isEqualTo(root ? 1 : 0);
  }

  @Test
  void recordsTheCommitSeedAndDurationOfEachResult() throws Exception {
    prove("simulation-20", "simulation-jobs");

    String commit = run("git", "rev-parse", "--short", "HEAD").said().strip();
    String line = "[0-9-]+T[0-9:]+Z\t%s\t[0-9a-f]{12}\t" + commit + "\t\\d+\tpassed\t\\d+\n";
    assertThat(Files.readString(repository.resolve(".prove/results.tsv")))
        .matches(line.formatted("simulation-20") + line.formatted("simulation-jobs-20"));
  }

  // ------------------------------------------------------------------ helpers

  private record CommandResult(int status, String said) {}

  private CommandResult prove(String... arguments) throws Exception {
    List<String> words = new ArrayList<>(List.of("scripts/prove"));
    words.addAll(List.of(arguments));
    return run(words.toArray(String[]::new));
  }

  /** Returns the checks that have run since the previous call. */
  private List<String> drainExecutedChecks() throws IOException {
    Path file = workDirectory.resolve("ran");
    List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
    Files.deleteIfExists(file);
    return lines;
  }

  private void commit() throws Exception {
    run("git", "add", "-A");
    run("git", "-c", "user.name=test", "-c", "user.email=test@example", "commit", "-qm", "Change");
  }

  private void write(String name, String text) throws IOException {
    executable(repository.resolve(name), text);
  }

  private static void executable(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private CommandResult run(String... words) throws Exception {
    Path output = workDirectory.resolve("output");
    ProcessBuilder command =
        new ProcessBuilder(words)
            .directory(repository.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    Map<String, String> environment = command.environment();
    environment.put("BESIDE", workDirectory.toString());
    environment.put("PATH", workDirectory.resolve("tools") + ":" + environment.get("PATH"));
    int status = command.start().waitFor();
    return new CommandResult(status, Files.readString(output, UTF_8));
  }
}
