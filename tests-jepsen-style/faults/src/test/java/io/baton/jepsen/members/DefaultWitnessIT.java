package io.baton.jepsen.members;

import static io.baton.jepsen.members.MemberGroup.TIMEOUT;
import static io.baton.proto.v1.Cause.CAUSE_CRASHED;
import static io.baton.proto.v1.Cause.CAUSE_SESSION_EXPIRED;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.machine.Signals;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.LockClaim;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks which faults are reported without any setting. Each case has a group of its own, so that
 * the cases of a test wait for their TTLs together.
 */
@Tag(Tier.SOAK)
@Tag(Area.MEMBERS)
@Requires({Need.ROOT, Need.NAMESPACES})
@WithTestbed
final class DefaultWitnessIT {
  private static final long TTL_MILLIS = 10_000;

  /** A tenth of the TTL, and the 2% for clock drift. */
  private static final long HOLD_MILLIS = 1_200;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final List<String> OWN_SESSION = List.of("setsid");
  private static final String REPORTED = "the crash is reported";

  private final Map<String, Cause> expected = new TreeMap<>();
  private Testbed testbed;
  private Machine host;
  private Path temporary;

  @BeforeEach
  void startCoordinator(Testbed given) throws Exception {
    testbed = given;
    testbed.startCluster(1);
    host = testbed.machine("host");
    temporary = Files.createDirectory(host.directory().resolve("tmp"));
  }

  @Test
  void aJavaProcessIsReportedOnlyIfItIsDeadAndHasLeftNoChild() throws Exception {
    // All members share a cgroup, so what one leaves behind also counts for the older ones.
    ProcessHandle explicit =
        java("explicit-and-child", CAUSE_CRASHED, OWN_SESSION, "explicit", "child");
    ProcessHandle parent = java("with-child", CAUSE_SESSION_EXPIRED, OWN_SESSION, "child");
    ProcessHandle daemon = java("with-daemon", CAUSE_SESSION_EXPIRED, OWN_SESSION, "daemon");
    String script = "\"$@\" & sleep 120 & wait";
    ProcessHandle killed = java("killed", CAUSE_CRASHED, OWN_SESSION);
    ProcessHandle sibling =
        java("sibling", CAUSE_CRASHED, List.of("setsid", "sh", "-c", script, "sh"))
            .children()
            .filter(child -> child.info().command().orElse("").endsWith("java"))
            .findAny()
            .orElseThrow();
    ProcessHandle frozen = java("frozen", CAUSE_SESSION_EXPIRED, OWN_SESSION);
    ProcessHandle broken = java("broken-witness", CAUSE_SESSION_EXPIRED, OWN_SESSION);
    ProcessHandle off = java("turned-off", CAUSE_SESSION_EXPIRED, OWN_SESSION, "off");
    ProcessHandle outlived = java("work-outlives", CAUSE_SESSION_EXPIRED, OWN_SESSION, "outlived");
    List<ProcessHandle> witnesses = new ArrayList<>();
    for (ProcessHandle member :
        List.of(killed, sibling, explicit, parent, daemon, frozen, broken)) {
      witnesses.add(awaitWitness(member));
    }
    assertThat(temporary).isEmptyDirectory();

    Signals.send("STOP", List.of(frozen, broken));
    witnesses.getLast().destroyForcibly();
    long killedMillis = System.currentTimeMillis();
    List.of(killed, sibling, explicit, parent, daemon, broken, off, outlived)
        .forEach(ProcessHandle::destroyForcibly);
    // What systemd does to the rest of the unit.
    witnesses.getFirst().destroy();

    assertCauses();
    assertThat(awaitEnd("killed").getAtMillis() - killedMillis).isGreaterThanOrEqualTo(HOLD_MILLIS);
    frozen.destroyForcibly();
    Await.until(
        "the witnesses to exit",
        TIMEOUT,
        () -> witnesses.stream().allMatch(WitnessedMember::hasExited));
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void aReportFreesALockAJobAndAThousandRoles() throws Exception {
    for (int i = 1; i < DefaultWitnessMain.MANY_GROUPS; i++) {
      createGroup("many" + i);
    }
    ProcessHandle many = java("many", CAUSE_CRASHED, OWN_SESSION, "many");
    new TestGroup(testbed.operator(), "many999").awaitActive("m");
    expected.put("many999", CAUSE_CRASHED);
    ProcessHandle worker = java("work", CAUSE_CRASHED, OWN_SESSION, "lock-and-job");
    Await.until("the lock and the job", TIMEOUT, () -> claims("work").size() == 2);
    awaitWitness(many);
    awaitWitness(worker);

    List.of(many, worker).forEach(ProcessHandle::destroyForcibly);

    assertCauses();
    assertThat(claims("work")).isEmpty();
    assertThat(eventTypes("work")).contains("JOB_INTERRUPTED");
    assertThat(testbed.operator().groups().list()).allMatch(group -> group.getLeasesCount() == 0);
  }

  @Test
  void aSupervisorIsReportedByItsGuardUnlessWorkCanOutliveTheGuard() throws Exception {
    List<SupervisorProcess> killed =
        List.of(
            run("killed", CAUSE_CRASHED),
            run("namespace", CAUSE_CRASHED, "--containment=pid-namespace"),
            run("turned-off", CAUSE_SESSION_EXPIRED, "--no-crash-witness"),
            run("address", CAUSE_SESSION_EXPIRED, "--ip=10.77.9.9/16", "--dev=eth0"));
    SupervisorProcess frozen = run("frozen", CAUSE_SESSION_EXPIRED);
    SupervisorProcess replaced = run("new-guard", CAUSE_CRASHED);
    replaced.guard().destroyForcibly();
    Await.until(
        "a new guard", TIMEOUT, () -> host.readLog("new-guard.m").contains("started a new one"));
    assertThat(killed.getFirst().supervisor().children()).as("the guard alone").hasSize(1);

    Signals.send("STOP", frozen.supervisor().pid());
    long killedMillis = System.currentTimeMillis();
    killed.forEach(member -> member.supervisor().destroyForcibly());
    replaced.supervisor().destroyForcibly();

    assertCauses();
    assertThat(awaitEnd("killed").getAtMillis() - killedMillis).isGreaterThanOrEqualTo(HOLD_MILLIS);
    frozen.killNode();
  }

  /** The TTL is too long to free anything during the test. */
  @Test
  void aKilledLockOnceOrCronIsReportedUnlessWorkCanOutliveItsGuard() throws Exception {
    host.write("ssh", "#!/bin/sh\nshift; exec \"$@\"\n").toFile().setExecutable(true);
    host.write("work", "#!/bin/sh\nsetsid sleep 600 & touch $1-works.$$; wait\n")
        .toFile()
        .setExecutable(true);
    String line = "* * * * * " + host.directory() + "/work " + host.directory();
    host.write("one", line + "/cron\n");
    host.write("two", line + "/crons a\n" + line + "/crons b\n");
    // These wait for the next minute.
    ChildProcess cron = baton("cron", "cron", "cron one");
    ChildProcess crons = baton("crons", "cron", "crons two");

    assertFreed("lock", baton("lock", "lock", "lock name -- ./work lock"));
    assertFreed("once", baton("once", "once", "once name --every=1h -- ./work once"));
    killDuringWork("ssh", baton("ssh", "lock", "ssh name -- ./ssh host ./work ssh"), 1);
    assertThat(claims("ssh")).hasSize(1);
    assertFreed("cron", cron);
    killDuringWork("crons", crons, 2);
    assertThat(claims("crons")).as("neither guard knows of the other's command").hasSize(2);
    assertThat(List.of("once", "cron"))
        .allMatch(group -> eventTypes(group).contains("JOB_INTERRUPTED"));
  }

  private ChildProcess baton(String group, String subcommand, String arguments) {
    testbed.createGroup(group, GroupSpec.newBuilder().setTtlMillis(60_000).build());
    List<String> line = new ArrayList<>(List.of(testbed.shell().home() + "/bin/baton", subcommand));
    line.add("--endpoints=" + endpoints());
    line.addAll(List.of(arguments.split(" ", -1)));
    return host.start(group, line);
  }

  private void assertFreed(String group, ChildProcess baton) throws InterruptedException {
    killDuringWork(group, baton, 1);
    assertThat(host.readLog(group)).contains(REPORTED);
    assertThat(claims(group)).as("the claims in " + group).isEmpty();
  }

  /** Returns once the commands and the guards have exited. */
  private void killDuringWork(String group, ChildProcess baton, int commands)
      throws InterruptedException {
    Await.until(
        "the commands of " + group,
        Duration.ofMinutes(3),
        () ->
            host.directory().toFile().list((_, name) -> name.startsWith(group + "-works")).length
                >= commands);
    List<ProcessHandle> below = baton.process().descendants().toList();
    baton.kill9();
    Await.until(
        "the guard to exit", TIMEOUT, () -> below.stream().allMatch(WitnessedMember::hasExited));
  }

  private List<LockClaim> claims(String group) {
    return testbed.operator().locks(group);
  }

  private List<String> eventTypes(String group) {
    return testbed.operator().history().list(group).stream().map(Event::getType).toList();
  }

  private ProcessHandle java(String group, Cause end, List<String> launcher, String... words)
      throws InterruptedException {
    expected.put(group, end);
    List<String> line = new ArrayList<>(launcher);
    line.addAll(
        host.java(
            List.of("-Djava.io.tmpdir=" + temporary),
            DefaultWitnessMain.class,
            endpoints(),
            group));
    line.addAll(List.of(words));
    TestGroup created = createGroup(group);
    ChildProcess member = host.start(group, line);
    created.awaitActive("m");
    return member.process().toHandle();
  }

  private SupervisorProcess run(String group, Cause end, String... options)
      throws InterruptedException {
    expected.put(group, end);
    createGroup(group);
    return testbed
        .member(group, "m")
        .on(host)
        .options("--settle-time=0s")
        .options(options)
        .startActive(List.of("sleep", "120"));
  }

  private TestGroup createGroup(String name) {
    return testbed.createGroup(
        name, GroupSpec.newBuilder().setTtlMillis(TTL_MILLIS).setGatherMillis(0).build());
  }

  private String endpoints() {
    return String.join(",", testbed.cluster().endpoints());
  }

  private static ProcessHandle awaitWitness(ProcessHandle member) throws InterruptedException {
    return Await.value(
        "a witness",
        TIMEOUT,
        POLL_INTERVAL,
        () ->
            member
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains("baton-witness"))
                .findAny());
  }

  private void assertCauses() throws InterruptedException {
    Map<String, Cause> actual = new TreeMap<>();
    for (String group : expected.keySet()) {
      actual.put(group, awaitEnd(group).getCause());
    }
    assertThat(actual).isEqualTo(expected);
  }

  private Event awaitEnd(String group) throws InterruptedException {
    return Await.value(
        "the end of the member of " + group,
        TIMEOUT,
        POLL_INTERVAL,
        () ->
            testbed.operator().history().list(group).stream()
                .filter(event -> event.getType().equals("MEMBER_GONE"))
                .findAny());
  }
}
