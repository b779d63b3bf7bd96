package io.baton.coordinator.rpc.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.rpc.AdminTest;
import io.baton.coordinator.rpc.auth.PeerReports;
import io.baton.coordinator.state.JoinBuilder;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.FailoverPolicy;
import io.baton.proto.v1.GapCause;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.ListGroupsRequest;
import io.baton.proto.v1.PeerCheck;
import io.baton.proto.v1.Survival;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the evidence that the status demands before it says that a group would survive. */
final class SurvivalForecastTest extends AdminTest {
  private final PeerReports reports = new PeerReports();
  private boolean isLeader = true;
  private long holderSession;

  @BeforeEach
  void createGroup() {
    admin.createGroup(
        create("g")
            .setSpec(
                GroupSpec.newBuilder()
                    .setFailover(
                        FailoverPolicy.newBuilder()
                            .setOnCoordinatorLoss(
                                CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE)))
            .build());
  }

  @Test
  void onlyAGroupWithTheSettingHasAForecast() {
    admin.createGroup(create("other").build());

    assertThat(admin.getStatus(GetStatusRequest.getDefaultInstance()).getGroupsList())
        .extracting(Group::hasSurvival)
        .containsExactly(true, false);
    assertThat(admin.listGroups(ListGroupsRequest.getDefaultInstance()).getGroups(0).hasSurvival())
        .isTrue();
    assertThat(
            admin
                .getGroup(GetGroupRequest.newBuilder().setName("g").build())
                .getGroup()
                .hasSurvival())
        .isTrue();
  }

  @Test
  void aGroupSurvivesOnlyOnceItsListIsAcknowledgedAndProbed() {
    assertThat(gaps()).containsExactly("NO_HOLDER ");
    startHolder("a:1");
    assertThat(gaps()).containsExactly("SINGLE_MEMBER a");
    join("b", "");
    assertThat(gaps()).containsExactly("NO_PEER_ADDRESS b");
    join("c", "c:1");
    assertThat(gaps()).containsExactly("LIST_PENDING a");
    acknowledge();
    assertThat(gaps()).containsExactly("NOT_PROBED a");
    report(holderSession);
    assertThat(gaps()).isEmpty();

    join("d", "d:1");
    assertThat(gaps()).containsExactly("LIST_PENDING a");
    acknowledge();
    assertThat(gaps()).containsExactly("NOT_PROBED a");
    report(holderSession, "d");
    assertThat(gaps()).containsExactly("UNREACHABLE d");
  }

  @Test
  void onlyTheHoldersReportToTheLeaderCounts() {
    startHolder("a:1");
    long peerSession = join("b", "b:1");
    acknowledge();
    report(holderSession, "b");
    report(peerSession);
    assertThat(gaps()).containsExactly("UNREACHABLE b");

    isLeader = false;
    assertThat(gaps()).containsExactly("NOT_PROBED a");
  }

  @Test
  void aHolderNeedsAPeerPort() {
    startHolder("");
    join("b", "b:1");

    assertThat(gaps()).containsExactly("NO_PEER_ADDRESS a");
  }

  private Outcome.Applied apply(Command command) {
    return (Outcome.Applied) api.apply(CommandRequest.of(command));
  }

  private long join(String member, String peerAddress) {
    long session = apply(TestCommands.openSession(member)).revision();
    apply(
        JoinBuilder.of(session, "g", member)
            .on(new MemberLocation("", "", 1, peerAddress))
            .build());
    return session;
  }

  private void startHolder(String peerAddress) {
    holderSession = join("a", peerAddress);
    apply(
        new AgentCommand.Started(
            holderSession, "g", 0, api.state.requireGroup("g").lease(0).epoch(), false));
  }

  private void acknowledge() {
    PeerAgreement agreement = api.state.agreement("g");
    apply(
        new AgentCommand.AcknowledgePeers(
            holderSession, "g", agreement.epoch(), agreement.offered().revision()));
  }

  private void report(long session, String... unreachable) {
    PeerCheck.Builder check =
        PeerCheck.newBuilder()
            .setGroup("g")
            .setPeersRevision(api.state.agreement("g").offered().revision());
    for (String member : unreachable) {
      check.addGapsBuilder().setMember(member).setCause(GapCause.GAP_CAUSE_UNREACHABLE);
    }
    reports.onReport(session, check.build(), api.state.agreements());
  }

  private List<String> gaps() {
    Survival survival =
        new SurvivalForecast(reports)
            .of(api.state, api.state.requireGroup("g"), isLeader)
            .orElseThrow();
    assertThat(survival.getSurvives()).isEqualTo(survival.getGapsCount() == 0);
    return survival.getGapsList().stream()
        .map(gap -> gap.getCause().name().replace("GAP_CAUSE_", "") + " " + gap.getMember())
        .toList();
  }
}
