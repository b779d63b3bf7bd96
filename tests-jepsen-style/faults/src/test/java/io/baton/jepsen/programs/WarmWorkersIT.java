package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.CommandResult;
import io.baton.jepsen.machine.Signals;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hooks of {@code --warm} reach one process, which is a problem if a service has workers. */
@Requires(Need.PYTHON_SERVICES)
final class WarmWorkersIT extends ProgramTestBase {
  private static final String PROGRAMS = Checkout.cache() + "/python-services/bin/";

  @Test
  @Tag(Tier.SOAK)
  void fourWorkersAreAProblemButOnlyOneMemberWorks() throws Exception {
    gunicorn("m1", 4);
    group().awaitActive("m1");
    gunicorn("m2", 4);

    for (String next : List.of("m2", "m1", "m2", "m1")) {
      await(next + " is ready").until(() -> group().isReady(next));
      switchoverTo(next);

      assertThat(nextWorkers()).singleElement().asString().startsWith(next);
    }
    awaitProblem("m1");
  }

  @Test
  @Tag(Tier.SOAK)
  void aReplacedWorkerGetsTheRoleAndIsAProblem() throws Exception {
    SupervisorProcess active = gunicorn("m1", 1);
    group().awaitActive("m1");
    idleMember("m2");
    List<String> before = nextWorkers();
    assertNoProblem();

    Signals.send("HUP", List.of(active.supervisor()));

    await("a new worker works").until(() -> !before.containsAll(work()));
    awaitProblem("m1");
  }

  @Test
  @Tag(Tier.SOAK)
  void workersBehindASignalAreAProblemAndStopAtADemotion() throws Exception {
    member("m1")
        .options(warm("SIGUSR1", "SIGUSR2"))
        .startActive(
            List.of(
                "sh",
                "-c",
                "trap '' USR1 USR2; w() { while :; do sleep 0.1; done; }; work() { while :; do echo $$ >>work; sleep 0.05; done; };"
                    + " trap 'work & work &' USR1; trap : USR2; w"));
    idleMember("m2");
    awaitProblem("m1");

    switchoverTo("m2");

    List<String> done = work();
    await("no worker of m1 works").during(Duration.ofSeconds(1)).until(() -> work().equals(done));
  }

  @Test
  @Tag(Tier.SOAK)
  void oneProcessWithShortLivedChildrenIsNoProblemAndIsNotRestarted() throws Exception {
    start("m1", List.of(PROGRAMS + "python3", resource("warm_scheduler.py"), port("m1")));
    group().awaitActive("m1");
    idleMember("m2");
    List<String> before = nextWorkers();
    assertNoProblem();

    switchoverTo("m2");
    switchoverTo("m1");

    assertThat(nextWorkers()).isEqualTo(before);
    assertThat(log("m1")).doesNotContain("warning");
  }

  private SupervisorProcess gunicorn(String id, int workers) throws Exception {
    resource("warm_scheduler.py");
    return start(
        id,
        List.of(
            PROGRAMS + "gunicorn",
            "--workers=" + workers,
            "--bind=127.0.0.1:" + port(id),
            "--no-control-socket",
            "warm_scheduler"));
  }

  private SupervisorProcess start(String id, List<String> command) throws InterruptedException {
    String url = "http://127.0.0.1:" + port(id);
    return member(id).options(warm(url + "/promote", url + "/demote")).startReady(command);
  }

  private static String port(String id) {
    return "808" + id.substring(1);
  }

  /** Returns the member and the PID of each process that does the next 20 units of work. */
  private List<String> nextWorkers() throws IOException {
    int done = work().size();
    await("more work is done").until(() -> work().size() >= done + 20);
    return work().subList(done, done + 20).stream().distinct().toList();
  }

  private List<String> work() throws IOException {
    return text("work").lines().toList();
  }

  private String detail(String id) {
    return group().member(id).orElseThrow().getReadinessDetail();
  }

  private void assertNoProblem() {
    await("m1 reports nothing").during(Duration.ofSeconds(8)).until(() -> detail("m1").isEmpty());
    CommandResult status = baton("status", "--check", "--ignore=insecure");
    assertThat(status.exitCode()).as(status.output()).isZero();
    assertThat(log("m1")).doesNotContain("warning");
  }

  private void awaitProblem(String id) {
    await(id + " reports a problem").until(() -> detail(id).contains("--api"));
    CommandResult status = baton("status", "--check", "--ignore=insecure");
    assertThat(status.exitCode()).isNotZero();
    assertThat(status.output()).contains("worker processes", "baton run --api");
  }
}
