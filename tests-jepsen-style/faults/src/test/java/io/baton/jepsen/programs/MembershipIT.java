package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.CommandResult;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.machine.Signals;
import io.baton.jepsen.server.Nginx;
import io.baton.jepsen.testbed.Member;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.Handover;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.Spread;
import io.baton.testing.FreePorts;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A group's settings and an operator's commands apply to a supervisor as to any other member. */
@Tag(Tier.SOAK)
@Requires(Need.PYTHON)
class MembershipIT extends ProgramTestBase {

  @Test
  void aMemberThatStartsAsAStandbyLogsItsRole() throws Exception {
    member("m1").startActive(IDLE);
    member("m2").startReady(IDLE);

    await("the standby logs its role").until(() -> log("m2").contains("as a standby"));
    assertThat(log("m1")).doesNotContain("as a standby");
  }

  @Test
  void holdIfFencedKeepsTheCommandRunningWithoutCoordinators() throws Exception {
    spec.getFailoverBuilder().setOnCoordinatorLoss(CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_FENCED);
    String http = host.address() + ":" + FreePorts.one();
    PythonService service = new PythonService(this, "m1");
    SupervisorProcess member =
        member("m1").options("--http=" + http).startActive(service.command());
    ProcessHandle command = service.process(member);

    ProcessSuspension outage = testbed.cluster().freeze(0);
    assertSurvivesTwoTtls(command);
    assertThat(Nginx.get("http://" + http + "/active")).isPresent();

    outage.release();
    group().awaitActive("m1");
    await("the command is running again")
        .until(
            () -> member.descendant(service.starts().get(service.starts().size() - 1)).isPresent());
  }

  @Test
  void holdIfPeersAgreeKeepsTheCommandRunningForAsLongAsThePeerAgrees() throws Exception {
    spec.getFailoverBuilder()
        .setOnCoordinatorLoss(CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE);
    PythonService service = new PythonService(this, "m1");
    SupervisorProcess active = withPeerPort("m1").startActive(service.command());
    SupervisorProcess standby = withPeerPort("m2").startReady(IDLE);
    ProcessHandle command = service.process(active);
    await("the active relies on its peer")
        .until(() -> group().group().getAgreement().getPeersList().contains("m2"));
    await("the group would survive").until(() -> group().group().getSurvival().getSurvives());

    testbed.cluster().freeze(0);
    assertSurvivesTwoTtls(command);

    standby.killNode();
    await("the command is killed").until(() -> !command.isAlive());
  }

  @Test
  void aRestartedSupervisorProvesTheDeathOfItsPredecessor() throws Exception {
    spec.setTtlMillis(50_000);
    String state = "--state-directory=" + file("state");
    SupervisorProcess first = member("m1").options(state, "--no-crash-witness").startActive(IDLE);
    ProcessHandle guard = first.guard();
    first.supervisor().destroyForcibly();
    await("the guard has exited").until(() -> guard.info().command().isEmpty());

    member("m1").options(state).start(IDLE);

    Handover handover = group().awaitHandover();
    assertThat(handover.getCause()).isEqualTo(Cause.CAUSE_PROVEN_DEAD);
  }

  @Test
  void aPauseOfEitherMemberOnlyInterruptsTheCommandDuringAnOutage() throws Exception {
    spec.getFailoverBuilder()
        .setOnCoordinatorLoss(CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE);
    PythonService service = new PythonService(this, "m1");
    SupervisorProcess active = withPeerPort("m1").startActive(service.command());
    SupervisorProcess standby = withPeerPort("m2").startReady(IDLE);
    service.await("serving");
    await("the group would survive").until(() -> group().group().getSurvival().getSurvives());
    testbed.cluster().freeze(0);
    await("the holder works on promises").until(() -> log("m1").contains("peers' promises"));

    for (SupervisorProcess paused : List.of(standby, active)) {
      ProcessHandle command = awaitRunningCommand(service, active);
      Signals.send("STOP", paused.supervisor().pid());
      await("the command is killed").until(() -> !command.isAlive());
      Signals.send("CONT", paused.supervisor().pid());
    }

    awaitRunningCommand(service, active);
    assertThat(service.starts()).hasSizeGreaterThanOrEqualTo(3);
    assertThat(log("m2")).doesNotContain("active under epoch");
  }

  private static ProcessHandle awaitRunningCommand(
      PythonService service, SupervisorProcess member) {
    return await("the command is running")
        .until(
            () -> member.descendant(service.starts().getLast()).filter(ProcessHandle::isAlive),
            Optional::isPresent)
        .orElseThrow();
  }

  private Member withPeerPort(String member) {
    return member(member)
        .options("--peers=127.0.0.1:" + FreePorts.one(), "--insecure-peers")
        .options("--state-directory=" + file(member + "-state"));
  }

  private static void assertSurvivesTwoTtls(ProcessHandle command) {
    await("the command keeps running")
        .failFast("the command was killed", () -> !command.isAlive())
        .during(TTL.multipliedBy(2))
        .until(command::isAlive);
  }

  @Test
  void aCrashOfTheCommandIsAFailoverForHooksMetricsAndTheFlapBudget() throws Exception {
    spec.getFailoverBuilder().setFlapBudget(1);
    PythonService first = new PythonService(this, "m1");
    PythonService second = new PythonService(this, "m2");
    SupervisorProcess m1 = withoutRestarts("m1").startActive(first.command());
    SupervisorProcess m2 = withoutRestarts("m2").startReady(second.command());

    first.process(m1).destroyForcibly();

    Handover handover = group().awaitHandover();
    assertThat(handover.getCause()).isEqualTo(Cause.CAUSE_SERVICE_FAILED);
    await("the on-failover hook has run")
        .until(() -> text("hook-calls"), (GROUP + " SERVICE_FAILED\n")::equals);
    await("the failover is counted")
        .untilAsserted(() ->
            assertThat(
                    Nginx.get("http://" + testbed.cluster().httpAddress(0) + "/metrics").orElse(""))
                .containsPattern(
                    "(?m)^baton_failovers_total\\{.*cause=\"service_failed\".*} 1(\\.0)?$"));
    // m1 has been tried, so only another standby makes the next crash a failover.
    withoutRestarts("m3").startReady(new PythonService(this, "m3").command());

    second.process(m2).destroyForcibly();

    await("the flap budget is used up")
        .until(() -> group().group().getFlappingSinceRevision() != 0);
  }

  private Member withoutRestarts(String member) {
    return member(member).options("--restarts=0", "--restart-window=1s");
  }

  @Test
  void drainingThisMachineByItsHostNameStopsItsCommand() throws Exception {
    PythonService service = new PythonService(this, "m1");
    member("m1").startActive(service.command());
    idleMember("m2", "--host=second-machine");
    service.await("serving");

    CommandResult drain = baton("drain", "--host", hostName());

    assertThat(drain.exitCode()).as(drain.output()).isZero();
    assertThat(service.events()).as(drain.output()).endsWith("stopped");
    group().awaitActive("m2");
  }

  @Test
  void drainingAHostThatNoMemberReportsFails() throws Exception {
    idleMember("m1");

    CommandResult drain = baton("drain", "--host", "misspelled");

    assertThat(drain.exitCode()).as(drain.output()).isEqualTo(5);
  }

  @Test
  void anEmbeddedAgentReportsItsMachinesHostName() throws Exception {
    host.start(
        "service",
        asUser(
            ServiceMain.command(
                home, host.directory(), testbed.cluster().apiAddress(0), group().name())));

    group().awaitActive(ServiceMain.MEMBER);

    assertThat(group().member(ServiceMain.MEMBER).orElseThrow().getSite().getHost())
        .isEqualToIgnoringCase(hostName());
  }

  private String hostName() {
    return host.run("uname --nodename");
  }

  @Test
  void aSupervisorReportsItsHostZoneWeightAndMetadataAndUsesItsStateDirectory() throws Exception {
    Path state = file("state");

    idleMember(
        "m1",
        "--host=db-1",
        "--zone=b",
        "--weight=3",
        "--metadata=rack=r=7",
        "--state-directory=" + state);

    var member = group().member("m1").orElseThrow();
    assertThat(member.getSite().getHost()).isEqualTo("db-1");
    assertThat(member.getSite().getZone()).isEqualTo("b");
    assertThat(member.getSite().getWeight()).isEqualTo(3);
    assertThat(member.getMetadataMap()).containsEntry("rack", "r=7");
    assertThat(state).isNotEmptyDirectory();
  }

  @Test
  void settingsThatASupervisorWouldIgnoreAreRefused() throws Exception {
    Files.writeString(
        file("check.yaml"), "{group: service, ttl: 10s, checks: {c: {command: ['true']}}}");
    Files.writeString(file("lag.yaml"), "{group: service, ttl: 10s, max-lag: 9}");
    SupervisorProcess first = member("m1").startActive(IDLE);

    assertThat(baton("apply", "-f", "lag.yaml").output()).contains("m1 reports no");
    assertThat(baton("apply", "-f", "check.yaml").output()).contains("m1 would not run");

    member("m2").options("--spec-commands").startReady(IDLE);
    first.supervisor().destroy();
    await("the check is accepted").until(() -> baton("apply", "-f", "check.yaml").exitCode() == 0);
    member("m3").start(IDLE);
    await("m3 is refused").until(() -> log("m3").contains("add --spec-commands"));
    assertThat(group().member("m3")).isEmpty();
  }

  @Test
  void theStandbyInThePreferredZoneTakesOver() throws Exception {
    spec.getPreferenceBuilder().addZones("b").addZones("a");
    SupervisorProcess active = member("m1").options("--zone=a").startActive(IDLE);
    idleMember("m2", "--zone=a");
    idleMember("m3", "--zone=b");

    active.close();

    group().awaitHandover();
    assertThat(group().actives()).containsExactly("m3");
  }

  @Test
  void activesAreSpreadOverHosts() throws Exception {
    spec.setMode(Mode.MODE_N_ACTIVE).setSlots(2).setSpread(Spread.SPREAD_HOST);
    member("m1").options("--host=a").startActive(IDLE);
    SupervisorProcess leaving = member("m2").options("--host=b").startActive(IDLE);
    idleMember("m3", "--host=a");
    idleMember("m4", "--host=c");

    leaving.close();

    group().awaitHandover();
    assertThat(group().actives()).containsExactlyInAnyOrder("m1", "m4");
  }

  @Test
  void settingsThatNoMemberCanSatisfyGetWarnings() throws Exception {
    spec.getPreferenceBuilder().addZones("b");
    spec.getFailoverBuilder()
        .setOnCoordinatorLoss(CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE);

    idleMember("m1");

    assertThat(String.join("\n", group().group().getWarningsList())).contains("zone", "peer");
  }
}
