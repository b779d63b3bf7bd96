package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.proto.v1.ConditionKind;
import io.baton.proto.v1.Handover;
import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.StopKind;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a program gets from the local API, if it follows the rules. */
final class ApiGrantsIT extends ApiTestBase {
  private static final String COOPERATE = "cooperate('active', 'role')";

  @Test
  @Tag(Tier.GATE)
  void aProgramTakesLocksAndClaimsDueTimesInEitherRole() throws Exception {
    startActive(member("a"));
    start(member("b"));

    String hold = "g = Grant('locks/a%2Fb', 'lock'); await_file('unlock'); g.release()";
    worker("b", "passive", hold, "working");
    assertThat(worker("a", "impatient", "Grant('locks/a%2Fb?wait=0s', 'lock')", "refused"))
        .isEqualTo("409 lock-busy");
    worker("a", "gone", "c = request('locks/a%2Fb'); await_file('leave'); c.close()");
    worker("a", "patient", hold, "waiting");
    proceed("leave");
    awaitEvent("gone", "done");
    proceed("unlock");
    assertThat(awaitEvent("patient", "released")).isEqualTo("204");

    String due = "?due=" + System.currentTimeMillis();
    run("b", "succeeds", due, "?result=succeeded");
    run("b", "fails", due, "?result=failed&reason=no+disk");
    run("a", "silent", "?every=24h", "");
    assertThat(worker("a", "second", "Grant('jobs/succeeds" + due + "', 'job')", "refused"))
        .isEqualTo("409 already-run");
    assertThat(job("succeeds").getOutcome()).isEqualTo(JobOutcome.JOB_OUTCOME_SUCCEEDED);
    assertThat(job("fails").getDetail()).isEqualTo("no disk");
    assertThat(job("silent").getOutcome()).isEqualTo(JobOutcome.JOB_OUTCOME_FAILED);

    worker("b", "dies", "Grant('jobs/dies" + due + "', 'job'); os._exit(0)", "working");
    await("the run ends").until(() -> job("dies").getOutcome() != JobOutcome.JOB_OUTCOME_RUNNING);
    assertThat(job("dies").getOutcome()).isEqualTo(JobOutcome.JOB_OUTCOME_INTERRUPTED);
    assertThat(log("a")).doesNotContain("; killed");

    // The active member uses only locks and jobs, so it gives way to one that wants the role.
    worker("b", "wantsRole", COOPERATE, "working");
  }

  private void run(String member, String job, String due, String result) throws Exception {
    String code = "Grant('jobs/%s%s', 'job').release('%s')".formatted(job, due, result);
    assertThat(worker(member, job, code, "released")).isEqualTo("204");
  }

  private JobRecord job(String name) {
    return testbed.operator().jobs().list(GROUP).stream()
        .filter(job -> job.getName().equals(name))
        .findAny()
        .orElseThrow();
  }

  @Test
  @Tag(Tier.GATE)
  void eachSlotOfAShardedGroupHasOneHolderAndMovesAfterItsRelease() throws Exception {
    spec.setMode(Mode.MODE_SHARDED).setSlots(2);
    startActive(member("a"));

    assertThat(worker("a", "one", "cooperate('active?slot=1', 'role')", "working"))
        .startsWith("slot=1");
    assertThat(worker("a", "any", COOPERATE, "working")).startsWith("slot=0");
    assertThat(worker("a", "third", "Grant('active?wait=0s', 'role')", "refused"))
        .isEqualTo("409 not-active");
    start(member("b"));
    String moved =
        worker("b", "successor", COOPERATE, "working").startsWith("slot=0") ? "any" : "one";

    assertThat(events(moved)).contains("finish");
    assertThat(events(moved.equals("any") ? "one" : "any")).doesNotContain("finish", "stop");
  }

  @Test
  @Tag(Tier.SOAK)
  void failedWorkCostsOnlyItsOwnSlot() throws Exception {
    spec.setMode(Mode.MODE_SHARDED).setSlots(2);
    start(member("a").variable("BATON_SETTLE_TIME", "20s"));
    worker("a", "good", "cooperate('active?slot=0', 'role')", "working");
    String fail = "Grant('active?slot=1', 'role').release('?result=failed')";
    worker("a", "bad", fail, "released");
    String failed = awaitEvent("bad", "working");

    worker("a", "retry", "cooperate('active?slot=1', 'role')");
    await("a new lease")
        .until(() -> events("retry", "working").stream().anyMatch(each -> !each.endsWith(failed)));

    assertThat(events("good")).doesNotContain("finish", "stop");
  }

  @Test
  @Tag(Tier.SOAK)
  void theMembersOfAnNActiveGroupLearnTheirSlots() throws Exception {
    spec.setMode(Mode.MODE_N_ACTIVE).setSlots(2);
    start(member("a"));
    start(member("b"));

    assertThat(
            List.of(worker("a", "x", COOPERATE, "working"), worker("b", "y", COOPERATE, "working")))
        .map(grant -> grant.split(" ", -1)[0])
        .containsExactlyInAnyOrder("slot=0", "slot=1");
  }

  @Test
  @Tag(Tier.SOAK)
  void waitersAreServedInOrderAndOneThatLeavesIsNotKilled() throws Exception {
    startActive(member("a"));
    String hold = "g = Grant('active%s', 'role'); await_file('%s'); g.release()";
    worker("a", "first", hold.formatted("", "first-ends"), "working");
    // This one closes only after its grant has been sent, but without having read it.
    String unread =
        "c = request('active'); call('status', 'GET'); record('waiting'); import select";
    worker("a", "unread", unread + "; select.select([c], [], []); c.close()", "waiting");
    String withdraw = "c = request('active'); c.shutdown(socket.SHUT_WR); record(response(c))";
    assertThat(worker("a", "withdrawn", withdraw, "409")).isEqualTo("not-active");
    for (String reader : List.of("reader1", "reader2")) {
      worker("a", reader, hold.formatted("?shared=true", "readers-end"), "waiting");
    }
    worker("a", "last", hold.formatted("", "first-ends"), "waiting");

    proceed("first-ends");
    awaitEvent("reader1", "working");
    awaitEvent("reader2", "working");
    assertThat(events("last", "working")).isEmpty();
    proceed("readers-end");

    awaitEvent("last", "released");
    assertThat(log("a")).doesNotContain("; killed");
  }

  @Test
  @Tag(Tier.GATE)
  void aHandoverWaitsForTheReleaseAndKillsAHolderThatIgnoresIt() throws Exception {
    spec.setDemoteMillis(4_000);
    startActive(member("a"));
    start(member("b"));
    String slow = "g = Grant('active', 'role'); g.next_event(); time.sleep(0.5); g.release()";
    worker("a", "slow", slow, "working");
    worker("b", "deaf", "g = Grant('active', 'role'); start_subprocess(g); ignore_events(g)");

    assertThat(switchoverTo("b").getStop()).isEqualTo(StopKind.STOP_KIND_CLEAN);
    assertThat(events("slow")).containsSubsequence("finish", "released 204");
    awaitEvent("deaf", "working");
    worker("a", "next", COOPERATE);
    Handover forced = switchoverTo("a");

    awaitEvent("next", "working");
    assertThat(forced.getStop()).isEqualTo(StopKind.STOP_KIND_FORCED);
    assertThat(events("deaf")).contains("finish");
    assertServerSurvived("b");
  }

  @Test
  @Tag(Tier.SOAK)
  void aShutdownLetsHoldersFinishBeforeItStopsTheCommand() throws Exception {
    spec.setDemoteMillis(4_000);
    SupervisorProcess a = startActive(member("a"));
    start(member("b"));
    worker("a", "role", COOPERATE, "working");
    worker("a", "deaf", "ignore_events(Grant('locks/x', 'lock'))", "working");
    worker("a", "waiter", "Grant('locks/x', 'lock')", "waiting");
    worker("b", "nextRole", COOPERATE);
    worker("b", "nextLock", "Grant('locks/x', 'lock')");

    a.supervisor().destroy();

    awaitEvent("nextRole", "working");
    awaitEvent("nextLock", "working");
    await("baton run exits").until(() -> !a.isAlive());
    assertThat(a.exitCode()).hasValue(0);
    assertThat(text("events")).containsSubsequence("role finish", "role released", "a terminated");
    assertThat(events("deaf")).contains("finish");
    assertThat(events("waiter")).contains("refused 503 unavailable");
    assertThat(Path.of(awaitStarts("a", 1)).getParent()).doesNotExist();
  }

  @Test
  @Tag(Tier.SOAK)
  void theRoleLeavesAProgramThatIsNotReady() throws Exception {
    startActive(member("a"));
    start(member("b"));

    worker("a", "sick", "call('readiness?ready=false&reason=no+database', 'PUT')", "done");
    group().awaitActive("b");
    assertThat(group().member("a").orElseThrow().getReadinessDetail()).isEqualTo("no database");
    worker("a", "well", "call('readiness?ready=true', 'PUT')");

    await("a is ready").until(() -> group().isReady("a"));
  }

  @Test
  @Tag(Tier.SOAK)
  void anActiveMemberWhoseProgramDoesNotAskForTheRoleIsAProblem() throws Exception {
    startActive(member("a"));

    await("the warning")
        .until(() ->
            group().member("a").orElseThrow().getConditionsList().stream()
                .anyMatch(each -> each.getKind() == ConditionKind.CONDITION_KIND_FAILING));
    assertThat(baton("status").output())
        .contains("no process of the command has asked for the role");
    worker("a", "late", COOPERATE, "working");

    await("no warning")
        .until(() -> group().member("a").orElseThrow().getReadinessDetail().isEmpty());
  }

  @Test
  @Tag(Tier.SOAK)
  void aFloatingAddressIsThereForAsLongAsTheHolderWorks() throws Exception {
    String address = host.address().replaceAll("[0-9]+$", "250");
    String device = host.run("ip -o address show to " + host.address()).strip().split(" +", -1)[1];
    SupervisorProcess a =
        startActive(member("a").options("--ip=" + address + "/32", "--dev=" + device));
    String bind = "socket.socket().bind(('" + address + "', 0)); ";
    String code =
        "g = Grant('active', 'role'); " + bind + "g.next_event(); time.sleep(0.5); " + bind;
    worker("a", "holder", code + "g.release()", "working");

    a.supervisor().destroy();

    assertThat(awaitEvent("holder", "released")).isEqualTo("204");
    await("baton run exits").until(() -> !a.isAlive());
    assertThat(host.run("ip address")).doesNotContain(address);
  }
}
