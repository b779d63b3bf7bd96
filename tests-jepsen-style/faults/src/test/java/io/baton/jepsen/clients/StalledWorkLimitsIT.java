package io.baton.jepsen.clients;

import static io.baton.jepsen.clients.Languages.tool;
import static io.baton.jepsen.clients.StalledWorkIT.SPEC;
import static io.baton.jepsen.clients.StalledWorkIT.awaitHistory;
import static io.baton.jepsen.clients.StalledWorkIT.history;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Mode;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks what a verdict on the work of a Python program costs, and how the verdict ends. */
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
@Requires(Need.PYTHON_SERVICES)
@WithTestbed
final class StalledWorkLimitsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** The work hangs for as long as the file "hang-SLOT" exists, unless its process is new. */
  private static final String PROGRAM =
      """
      import baton, os, sys, time
      os.chdir(sys.argv[1])
      def step(name):
          if os.path.exists(name) and not os.path.exists("hung"):
              open("hung", "w").close()
              while os.path.exists(name): time.sleep(0.1)
      def work(grant):
          with open("starts", "a") as starts: print(grant.slot, file=starts)
          while not grant.ending.wait(0.1): step(f"hang-{grant.slot}")
      for _ in range(3): baton.while_active(work)
      while not os.path.exists("hang-lock"): time.sleep(0.1)
      with baton.lock("ledger"): step("hang-lock")
      time.sleep(600)
      """;

  private final Testbed testbed;

  StalledWorkLimitsIT(Testbed testbed) {
    this.testbed = testbed;
  }

  @BeforeAll
  static void startCluster(Testbed testbed) throws InterruptedException {
    testbed.startCluster(1);
  }

  @Test
  void oneSlotsVerdictCostsOnlyThatSlot() throws Exception {
    TestGroup group =
        testbed.createGroup(
            "slots", SPEC.toBuilder().setMode(Mode.MODE_SHARDED).setSlots(3).build());
    Path files = start(group, member(group).options("--restarts=1"), 3);
    List<Long> before = epochs(group);

    Files.createFile(files.resolve("hang-1"));

    awaitStarts(files, 6);
    assertThat(epochs(group)).contains(before.get(0), before.get(2)).doesNotContain(before.get(1));
    assertThat(history(group))
        .contains("step (<string>:6)")
        .doesNotContainIgnoringCase("unhealthy");
  }

  @Test
  void hungWorkUnderALockIsOnlyReported() throws Exception {
    TestGroup group = testbed.createGroup("lock", SPEC);
    Path files = start(group, member(group), 1);

    Files.createFile(files.resolve("hang-lock"));

    awaitHistory(group, "stuck: step (<string>:6)");
    assertThat(group.isReady("lock")).isTrue();
  }

  @Test
  void workThatResumesWithoutASuccessorBeginsAgain() throws Exception {
    TestGroup group = testbed.createGroup("resumes", SPEC);
    Path files = start(group, member(group), 1);
    Files.createFile(files.resolve("hang-0"));
    awaitHistory(group, "stalled: step (<string>:6)");

    Files.delete(files.resolve("hang-0"));

    awaitStarts(files, 2);
    Await.until("the end of the verdict", TIMEOUT, () -> group.isReady("resumes"));
  }

  private Member member(TestGroup group) {
    return testbed
        .member(group.name(), group.name())
        .options("--api")
        .variable("PYTHONPATH", Languages.pythonPath());
  }

  private Path start(TestGroup group, Member member, int slots)
      throws IOException, InterruptedException {
    Path files = Files.createDirectory(testbed.directory().resolve("files-" + group.name()));
    Files.createFile(files.resolve("starts"));
    member.start(List.of(tool("python"), "-c", PROGRAM, files.toString()));
    awaitStarts(files, slots);
    return files;
  }

  /** Each start is a digit and a line break. */
  private static void awaitStarts(Path files, int count) throws InterruptedException {
    Await.until(
        count + " starts of the work",
        TIMEOUT,
        () -> files.resolve("starts").toFile().length() >= 2L * count);
  }

  private static List<Long> epochs(TestGroup group) {
    return group.group().getLeasesList().stream().map(Lease::getEpoch).toList();
  }
}
