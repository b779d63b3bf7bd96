package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.machine.Signals;
import io.baton.jepsen.supervised.ContainmentOption;
import io.baton.jepsen.testbed.OrdinaryUser;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A grant of the local API moves only after its work has stopped, and no more is killed for that.
 */
@Requires(Need.CURL)
final class ApiHolderFaultsIT extends ApiTestBase {
  private static final String LOCK = "g = Grant('locks/x?heartbeat=3s', 'lock'); ";
  private static final String COOPERATE = "cooperate('active', 'role')";

  @Test
  @Tag(Tier.SOAK)
  void aFailedHolderLosesItsDescendantsAndTheServerKeepsRunning() throws Exception {
    failHolders(start(member("a")));
  }

  @Test
  @Tag(Tier.SOAK)
  void holdersAreIdentifiedInAPidNamespace() throws Exception {
    failHolders(start(member("a", ContainmentOption.PID_NAMESPACE)));
  }

  @Test
  @Tag(Tier.SOAK)
  void anOrdinaryUserIdentifiesHoldersDespiteHidepid() throws Exception {
    String script = "mount -t proc -o hidepid=2 proc /proc && exec \"$@\"";
    List<String> hidepid = List.of("unshare", "--mount", "sh", "-c", script, "sh");
    List<String> prefix = concat(hidepid, OrdinaryUser.prefix("-all").toArray(String[]::new));
    failHolders(start(member("a").from(OrdinaryUser.distribution()).launchedBy(prefix)));

    String hide = "import ctypes; ctypes.CDLL(None).prctl(4, 0); "; // PR_SET_DUMPABLE
    assertThat(worker("a", "hidden", hide + "Grant('active', 'role')", "refused"))
        .isEqualTo("403 forbidden");
    worker("a", "hides", "g = Grant('active', 'role'); " + hide + "g.close()", "working");
    awaitStarts("a", 2);
    worker("a", "successor", COOPERATE, "working");
  }

  /** Each holder has a subprocess, and the next one finds an overlap if any of them is left. */
  private void failHolders(SupervisorProcess member) throws Exception {
    String holder = LOCK + "in_background(g.beat); start_subprocess(g); ";
    // Baton looks for descendants five times a second.
    worker("a", "killed", holder + "time.sleep(1)", "done");
    worker("a", "frozen", holder, "waiting");
    process(member, "killed").destroyForcibly();

    awaitEvent("frozen", "done");
    worker("a", "closes", holder + "g.connection.shutdown(socket.SHUT_RDWR)", "waiting");
    Signals.send("STOP", process(member, "frozen").pid());

    awaitEvent("closes", "working");
    worker("a", "releases", holder + "g.release()", "released");
    worker("a", "last", LOCK + "g.release()", "released");
    assertThat(process(member, "releases").children()).hasSize(1);
    assertServerSurvived("a");
  }

  @Test
  @Tag(Tier.SOAK)
  void theWholeCommandIsKilledIfTheWorkCannotBeIdentified() throws Exception {
    start(member("a"));
    start(member("b"));

    // The shell exits before Baton can see the daemon below the holder, except by chance.
    String daemon = "os.system('setsid sleep 600 &'); ";
    worker(
        "a",
        "daemonizes",
        daemon + "g = Grant('locks/x', 'lock'); " + daemon + "g.close()",
        "working");
    worker("b", "afterDaemon", LOCK + "g.release()", "released");
    awaitStarts("a", 2);

    String script =
        "curl -sN --unix-socket $BATON_SOCKET -X POST http://baton/v1/locks/x -m 2"
            + " | { read grant; flock work.lock.0 sh -c 'echo shell working >>events; sleep 600'; }";
    worker("a", "script", "os.system(\"\"\"" + script + "\"\"\")");
    awaitEvent("shell", "working");
    worker("b", "afterCurl", LOCK + "g.release()", "released");
    awaitStarts("a", 3);
  }

  @Test
  @Tag(Tier.SOAK)
  void aDaemonThatTheServerHasAdoptedDoesNotOutliveItsGrant() throws Exception {
    start(member("a"));
    String adopts =
        """
        import ctypes
        ctypes.CDLL(None).prctl(36, 1)  # PR_SET_CHILD_SUBREAPER
        if os.fork() == 0:
            g = Grant('locks/x', 'lock')
            subprocess.run('sleep 600 &', shell=True, pass_fds=[g.work])
            os._exit(0)
        """;
    start(member("b"));

    worker("a", "adopts", adopts, "working");

    worker("b", "successor", LOCK + "g.release()", "released");
  }

  @Test
  @Tag(Tier.SOAK)
  void aProcessThatReusesTheHoldersPidIsLeftAlone() throws Exception {
    SupervisorProcess a = start(member("a"));
    worker("a", "holder", "Grant('locks/x', 'lock')", "done");
    ProcessHandle holder = process(a, "holder");

    Signals.send("STOP", a.supervisor().pid());
    holder.destroyForcibly();
    String reuse =
        """
        while True:
            with open('/proc/sys/kernel/ns_last_pid', 'w') as last:
                last.write('%d')
            child = subprocess.Popen(['sleep', '600'])
            if child.pid == %d:
                break
            child.kill()
            child.wait()
        record('reused')
        Grant('locks/x', 'lock')
        record(f'exit code {child.poll()}')
        """;
    worker("a", "bystander", reuse.formatted(holder.pid() - 1, holder.pid()), "reused");
    Signals.send("CONT", a.supervisor().pid());

    assertThat(awaitEvent("bystander", "exit code")).isEqualTo("None");
  }

  @Test
  @Tag(Tier.SOAK)
  void anOutageKillsOnlyTheHolderWhoseGrantStaysOpen() throws Exception {
    startActive(member("a"));
    SupervisorProcess b = start(member("b"));
    worker("a", "role", COOPERATE, "working");
    worker("a", "lock", "cooperate('locks/y', 'y')", "working");
    String deaf = "g = Grant('locks/x', 'lock'); start_subprocess(g); ignore_events(g)";
    worker("b", "deaf", deaf, "working");
    ProcessHandle holder = process(b, "deaf");
    worker("b", "standby", COOPERATE);

    ProcessSuspension outage = testbed.cluster().freeze(0);
    await("the holder is killed").until(() -> !holder.isAlive());
    await("the lease of a expires").until(() -> log("a").contains("passive: deadline"));
    assertThat(events("role")).containsSubsequence("stop", "released 204");
    assertThat(events("deaf")).contains("stop");
    assertServerSurvived("a");
    assertServerSurvived("b");
    outage.release();

    awaitEvent("lock", "working", 2);
    worker("a", "successor", "cooperate('locks/x', 'lock')", "working");
    await("the role is held again")
        .until(() -> events("role", "working").size() + events("standby", "working").size() > 1);
  }

  @ParameterizedTest
  @EnumSource
  @Tag(Tier.SOAK)
  void theGuardOfAFrozenSupervisorKillsTheCommandOnlyIfAGrantIsOpen(ContainmentOption level)
      throws Exception {
    spec.setTtlMillis(6_000);
    SupervisorProcess a = startActive(member("a", level));
    SupervisorProcess b = start(member("b", level));
    worker("a", "holder", "Grant('active', 'role')", "working");
    worker("b", "former", LOCK + "g.release()", "released");

    Signals.send("STOP", b.supervisor().pid());
    await("b has expired").until(() -> group().member("b").isEmpty());
    assertServerSurvived("b");
    Signals.send("CONT", b.supervisor().pid());
    Signals.send("STOP", List.of(a.supervisor(), a.guard()));
    worker("b", "successor", COOPERATE, "working");
    Signals.send("CONT", a.supervisor().pid());

    awaitStarts("a", 2);
    worker("a", "again", LOCK + "g.release()", "released");
  }

  @Test
  @Tag(Tier.SOAK)
  void theDeathOfTheServerTheGuardOrTheSupervisorEndsAllGrants() throws Exception {
    SupervisorProcess a = startActive(member("a"));
    start(member("b"));
    String holder = "start_subprocess(Grant('active', 'role'))";

    worker("a", "first", holder, "done");
    process(a, "first").parent().orElseThrow().destroyForcibly();
    awaitStarts("a", 2);
    worker("a", "second", holder, "done");
    a.guard().destroyForcibly();
    awaitStarts("a", 3);
    worker("a", "third", holder, "done");
    a.supervisor().destroyForcibly();

    worker("b", "successor", COOPERATE, "working");
  }
}
