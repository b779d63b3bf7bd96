package io.baton.jepsen.programs;

import static io.baton.jepsen.programs.Scenario.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.Handover;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.Spread;
import io.baton.testing.FreePorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A group's settings and an operator's commands apply to a supervisor as to any other member. */
final class MembershipAcceptance {
  private static final List<String> IDLE = List.of("sleep", "600");

  @RegisterExtension final Scenario scenario = new Scenario();

  @Test
  void holdIfFencedKeepsTheCommandRunningWithoutCoordinators() throws Exception {
    scenario
        .spec()
        .getFailoverBuilder()
        .setOnCoordinatorLoss(CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_FENCED);
    scenario.useOwnCoordinator(Map.of());
    int port = FreePorts.free(1).get(0);
    PythonService service = new PythonService(scenario, "m1");
    SupervisorProcess member =
        scenario.member("m1").options("--http=127.0.0.1:" + port).startActive(service.command());
    ProcessHandle command = service.process(member);

    ProcessSuspension outage = scenario.coordinator().freeze();
    assertSurvivesTwoTtls(command);
    assertThat(Tools.get(port, "/active")).isPresent();

    outage.release();
    scenario.awaitActive("m1");
    await("the command is running again")
        .until(
            () -> member.descendant(service.starts().get(service.starts().size() - 1)).isPresent());
  }

  @Test
  void holdIfPeersAgreeKeepsTheCommandRunningForAsLongAsThePeerAgrees() throws Exception {
    scenario
        .spec()
        .getFailoverBuilder()
        .setOnCoordinatorLoss(CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE);
    scenario.useOwnCoordinator(Map.of());
    PythonService service = new PythonService(scenario, "m1");
    SupervisorProcess active = withPeerPort("m1").startActive(service.command());
    SupervisorProcess standby = withPeerPort("m2").startReady(IDLE);
    ProcessHandle command = service.process(active);
    await("the active relies on its peer")
        .until(() -> scenario.admin().group().getAgreement().getPeersList().contains("m2"));

    scenario.coordinator().freeze();
    assertSurvivesTwoTtls(command);

    standby.killNode();
    await("the command is killed").until(() -> !command.isAlive());
  }

  @Test
  void aRestartedSupervisorProvesTheDeathOfItsPredecessor() throws Exception {
    scenario.spec().setTtlMillis(50_000);
    String state = "--state-directory=" + scenario.file("state");
    SupervisorProcess first = scenario.member("m1").options(state).startActive(IDLE);
    ProcessHandle guard = first.guard();
    first.supervisor().destroyForcibly();
    await("the guard has exited").until(() -> guard.info().command().isEmpty());

    scenario.member("m1").options(state).start(IDLE);

    Handover handover =
        await("the new supervisor has taken over")
            .until(scenario.admin()::lastHandover, Optional::isPresent)
            .orElseThrow();
    assertThat(handover.getCause()).isEqualTo(Cause.CAUSE_PROVEN_DEAD);
  }

  private MemberBuilder withPeerPort(String member) {
    return scenario
        .member(member)
        .options("--peers=127.0.0.1:" + FreePorts.free(1).get(0), "--insecure-peers")
        .options("--state-directory=" + scenario.file(member + "-state"));
  }

  private static void assertSurvivesTwoTtls(ProcessHandle command) {
    await("the command keeps running")
        .failFast("the command was killed", () -> !command.isAlive())
        .during(Scenario.TTL.multipliedBy(2))
        .until(command::isAlive);
  }

  @Test
  void aCrashOfTheCommandIsAFailoverForHooksMetricsAndTheFlapBudget() throws Exception {
    scenario.useOwnCoordinator(Map.of());
    scenario.spec().getFailoverBuilder().setFlapBudget(1);
    PythonService first = new PythonService(scenario, "m1");
    PythonService second = new PythonService(scenario, "m2");
    SupervisorProcess m1 = withoutRestarts("m1").startActive(first.command());
    SupervisorProcess m2 = withoutRestarts("m2").startReady(second.command());

    first.process(m1).destroyForcibly();

    Handover handover =
        await("m2 has taken over")
            .until(scenario.admin()::lastHandover, Optional::isPresent)
            .orElseThrow();
    assertThat(handover.getCause()).isEqualTo(Cause.CAUSE_SERVICE_FAILED);
    await("the on-failover hook has run")
        .until(
            scenario.coordinator()::hookCalls,
            List.of(scenario.admin().name() + " SERVICE_FAILED")::equals);
    await("the failover is counted")
        .untilAsserted(
            () ->
                assertThat(scenario.coordinator().metrics())
                    .containsPattern(
                        "(?m)^baton_failovers_total\\{.*cause=\"service_failed\".*} 1(\\.0)?$"));
    await("m1 is ready again").until(() -> scenario.admin().isReady("m1"));

    second.process(m2).destroyForcibly();

    await("the flap budget is used up")
        .until(() -> scenario.admin().group().getFlappingSinceRevision() != 0);
  }

  private MemberBuilder withoutRestarts(String member) {
    return scenario.member(member).options("--restarts=0", "--restart-window=1s");
  }

  @Test
  void drainingThisMachineByItsHostNameStopsItsCommand() throws Exception {
    scenario.useOwnCoordinator(Map.of());
    PythonService service = new PythonService(scenario, "m1");
    scenario.member("m1").startActive(service.command());
    scenario.idleMember("m2", "--host=second-machine");
    service.await("serving");

    Tools.Result drain = scenario.baton("drain", "--host", hostName());

    assertThat(drain.exitCode()).as(drain.output()).isZero();
    assertThat(service.events()).as(drain.output()).endsWith("stopped");
    scenario.awaitActive("m2");
  }

  @Test
  void drainingAHostThatNoMemberReportsFails() throws Exception {
    scenario.useOwnCoordinator(Map.of());
    scenario.idleMember("m1");

    Tools.Result drain = scenario.baton("drain", "--host", "misspelled");

    assertThat(drain.exitCode()).as(drain.output()).isEqualTo(5);
  }

  @Test
  void anEmbeddedAgentReportsItsMachinesHostName() throws Exception {
    List<String> command =
        ServiceMain.command(scenario.coordinator().endpoint(), scenario.admin().name());
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(scenario.file("service.log").toFile());
    scenario.closeAfterwards(ChildProcess.start("service", builder)::kill9);

    scenario.awaitActive(ServiceMain.MEMBER);

    assertThat(member(ServiceMain.MEMBER).getSite().getHost()).isEqualToIgnoringCase(hostName());
  }

  private static String hostName() throws Exception {
    return Tools.output("uname", "--nodename").strip();
  }

  @Test
  void aSupervisorReportsItsHostZoneWeightAndMetadataAndUsesItsStateDirectory() {
    Path state = scenario.file("state");

    scenario.idleMember(
        "m1",
        "--host=db-1",
        "--zone=b",
        "--weight=3",
        "--metadata=rack=r=7",
        "--state-directory=" + state);

    Member member = member("m1");
    assertThat(member.getSite().getHost()).isEqualTo("db-1");
    assertThat(member.getSite().getZone()).isEqualTo("b");
    assertThat(member.getSite().getWeight()).isEqualTo(3);
    assertThat(member.getMetadataMap()).containsEntry("rack", "r=7");
    assertThat(state).isNotEmptyDirectory();
  }

  @Test
  void theStandbyInThePreferredZoneTakesOver() {
    scenario.spec().getPreferenceBuilder().addZones("b").addZones("a");
    SupervisorProcess active = scenario.member("m1").options("--zone=a").startActive(IDLE);
    scenario.idleMember("m2", "--zone=a");
    scenario.idleMember("m3", "--zone=b");

    active.close();

    await("a standby is active").until(() -> scenario.admin().lastHandover().isPresent());
    assertThat(scenario.admin().actives()).containsExactly("m3");
  }

  @Test
  void activesAreSpreadOverHosts() {
    scenario.spec().setMode(Mode.MODE_N_ACTIVE).setSlots(2).setSpread(Spread.SPREAD_HOST);
    scenario.member("m1").options("--host=a").startActive(IDLE);
    SupervisorProcess leaving = scenario.member("m2").options("--host=b").startActive(IDLE);
    scenario.idleMember("m3", "--host=a");
    scenario.idleMember("m4", "--host=c");

    leaving.close();

    await("a standby is active").until(() -> scenario.admin().lastHandover().isPresent());
    assertThat(scenario.admin().actives()).containsExactlyInAnyOrder("m1", "m4");
  }

  @Test
  void settingsThatNoMemberCanSatisfyGetWarnings() {
    scenario.spec().getPreferenceBuilder().addZones("b").setMaxLag(100);
    scenario
        .spec()
        .getFailoverBuilder()
        .setOnCoordinatorLoss(CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE);

    scenario.idleMember("m1");

    assertThat(String.join("\n", scenario.admin().group().getWarningsList()))
        .containsPattern("max[-_]lag")
        .contains("zone", "peer");
  }

  private Member member(String id) {
    return scenario.admin().member(id).orElseThrow();
  }
}
