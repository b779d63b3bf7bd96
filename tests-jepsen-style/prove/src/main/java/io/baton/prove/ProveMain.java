package io.baton.prove;

import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Programs;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of {@code scripts/prove}. */
@Command(
    name = "scripts/prove",
    usageHelpWidth = 100,
    sortOptions = false,
    description = {
      "Builds the working tree, runs a tier of its tests, and writes .prove/TIER/report.txt."
          + " Exits with 0 if the tier passed, 1 if not, and 2 on a usage error.",
      "",
      "  unit    the code that makes decisions",
      "  verify  all of \"mvn verify\"",
      "  slow    verify at full size, and the slow tests",
      "  gate    slow, and then the main features with faults and real programs",
      "  soak    all other faults, long runs with a fresh seed, mutants and fuzzing",
      "",
      "A run goes on after a failure. The gate and the soak install what their tests need, and fail"
          + " if a test is skipped. Run them as root on Debian. They keep every result in .prove,"
          + " unless the run has a #METHOD or -D.",
      ""
    })
public final class ProveMain implements Callable<Integer> {
  @Parameters(index = "0", arity = "0..1", paramLabel = "TIER", description = "Default: gate.")
  private String tier = Tier.GATE;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "AREA",
      description = "Only this part of the gate or the soak: ${sys:baton.areas}.")
  private String area = "";

  @Option(names = "--test", paramLabel = "CLASS[#METHOD]", description = "Only these tests.")
  private String test = "";

  @Option(
      names = "--resume",
      description = "Only the classes that failed, did not run, or may be affected by a change.")
  private boolean resume;

  @Option(names = "--status", description = "Build and write the report, but run no test.")
  private boolean status;

  @Option(names = "--seed", paramLabel = "N", description = "Default: 1, or the time in the soak.")
  private @Nullable Long seed;

  @Option(names = "-D", paramLabel = "NAME=VALUE", description = "A system property for the tests.")
  private Map<String, String> properties = new TreeMap<>();

  @Option(
      names = "--lanes",
      paramLabel = "N",
      description = "The number of test classes that run at once. Default: 3.")
  private int lanes = 3;

  @Option(names = "--no-build", description = "Use the classes of the last gate or soak.")
  private boolean noBuild;

  @Option(names = "--list", description = "List the test classes and their needs, and run none.")
  private boolean list;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this text.")
  boolean help;

  public static void main(String[] args) {
    System.setProperty("baton.areas", String.join(", ", Area.ALL));
    Runtime.getRuntime().addShutdownHook(new Thread(ProveMain::killRunningTests));
    System.exit(new CommandLine(new ProveMain()).execute(args));
  }

  private static void killRunningTests() {
    List<ProcessHandle> running = ProcessHandle.current().children().toList();
    running.forEach(LoggedCommand::killTree);
    if (!running.isEmpty()) {
      System.err.println(
          "prove: interrupted without a report; the logs and results so far are in .prove");
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException, ExecutionException {
    Path directory = Checkout.root().resolve(".prove");
    Selection selection;
    History history;
    try {
      selection = selection();
      history =
          keepsResults() ? History.open(directory.resolve(tier + ".tsv")) : History.inMemory();
    } catch (IllegalArgumentException e) {
      System.err.println("prove: " + e.getMessage());
      return 2;
    }
    Path logs = Files.createDirectories(directory.resolve(list ? "list" : selection.name()));
    Path file = logs.resolve("report.txt");
    Files.deleteIfExists(file);
    Run run =
        new Run(
            new Forks(
                selection, properties.entrySet().stream().map(one -> "-D" + one).toList(), logs),
            new Recorder(selection, history, commit(), directory.resolve("failures")),
            seed != null ? seed : tier.equals(Tier.SOAK) ? Instant.now().getEpochSecond() : 1,
            resume);

    if (!selection.isTagged()) {
      run.testWithMaven(run.includeMavenTests());
    } else if (noBuild || run.compile()) {
      List<Check> checks = run.discover();
      if (checks.isEmpty()) {
        System.err.printf(
            "prove: no test matches \"%s\" in the %s; see --list%n",
            (area + " " + test).strip(), tier);
        return 2;
      }
      if (list) {
        for (Standing due : run.due(checks)) {
          Check check = due.check();
          System.out.printf("%-13s %-44s %s%n", check.area(), check.name(), check.needNames());
        }
        return 0;
      }
      List<Check> ofMaven = selection.includesVerify() ? run.includeMavenTests() : List.of();
      if (!status) {
        execute(run, ofMaven, checks);
      }
    }

    Report report = run.report();
    Files.writeString(file, report.text());
    System.out.printf("%n%sThe report is %s%n", report.summary(), file);
    return report.hasPassed() ? 0 : 1;
  }

  private void execute(Run run, List<Check> ofMaven, List<Check> tagged)
      throws IOException, InterruptedException, ExecutionException {
    if (!noBuild && !ofMaven.isEmpty()) {
      run.testWithMaven(ofMaven);
    }
    List<Standing> due = run.due(tagged);
    if (!noBuild && !due.isEmpty()) {
      Build.prepareClassArchive();
    }
    run.install(due);
    run.execute(due, tier.equals(Tier.BENCHMARK) ? 1 : lanes);
  }

  /** A method or a property may select a part of a class, which says nothing about the whole. */
  private boolean keepsResults() {
    return List.of(Tier.GATE, Tier.SOAK).contains(tier)
        && !test.contains("#")
        && properties.isEmpty();
  }

  private Selection selection() {
    Selection selection = new Selection(tier, area, test);
    if (lanes < 1) {
      throw new IllegalArgumentException("--lanes must be at least 1, but is " + lanes);
    }
    if (!selection.isTagged() && (list || noBuild || !(area + test).isEmpty())) {
      throw new IllegalArgumentException(
          "the tier " + tier + " runs as a whole; select its tests with \"mvn verify -pl MODULE\"");
    }
    if ((resume || status) && !keepsResults()) {
      throw new IllegalArgumentException(
          "--resume and --status work only with the gate and the soak, and without #METHOD or -D");
    }
    return selection;
  }

  private String commit() {
    Path root = Checkout.root();
    if (!Files.exists(root.resolve(".git"))) {
      return "unknown";
    }
    return Programs.run(root, List.of("git", "rev-parse", "--short=10", "HEAD")).strip()
        + (Programs.run(root, List.of("git", "status", "--porcelain")).isEmpty()
            ? ""
            : " with uncommitted changes")
        + (noBuild ? " (not built by this run)" : "");
  }
}
