package io.baton.coordinator.rpc.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.rpc.AdminTest;
import io.baton.coordinator.state.Scenario;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.ReplicationProgress;
import io.baton.proto.v1.ApplyGroupsRequest;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.FailoverPolicy;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.GroupToApply;
import io.baton.proto.v1.MemberPreference;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.OnDemoteDeadline;
import io.baton.proto.v1.Preference;
import io.baton.proto.v1.Replication;
import io.baton.proto.v1.Spread;
import io.baton.testing.Tier;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Warnings about settings that the present members cannot satisfy. */
@Tag(Tier.SLOW)
final class MemberWarningsTest extends AdminTest {
  private static final GroupSpec ZONES =
      GroupSpec.newBuilder()
          .setPreference(Preference.newBuilder().addZones("east").addZones("west"))
          .build();

  @BeforeEach
  void createGroup() {
    admin.createGroup(create("g").build());
  }

  private long join(String group, String member, MemberLocation location, boolean handlesReleases) {
    long session =
        ((Outcome.Applied) api.apply(CommandRequest.of(TestCommands.openSession(member))))
            .revision();
    api.apply(
        CommandRequest.of(
            new AgentCommand.Join(
                session,
                group,
                member,
                "i",
                "",
                List.of(),
                "",
                Map.of(),
                location,
                true,
                true,
                MemberReadiness.READY,
                0,
                handlesReleases)));
    return session;
  }

  private List<String> warnings(GroupSpec spec) {
    return admin
        .updateGroup(update("g", spec).setReplace(true).build())
        .getGroup()
        .getWarningsList();
  }

  @Test
  void neitherAnEmptyGroupNorTheDefaultsGetAWarning() {
    assertThat(warnings(ZONES)).isEmpty();
    join("g", "a", MemberLocation.UNKNOWN, false);
    assertThat(warnings(GroupSpec.getDefaultInstance())).isEmpty();
  }

  @Test
  void aZoneWithoutMembersIsNamedUnlessItsMemberHasFailed() {
    join("g", "a", new MemberLocation("", "east", 1, ""), true);
    assertThat(warnings(ZONES))
        .singleElement()
        .asString()
        .startsWith("zones: no present member is in west;");

    long west = join("g", "b", new MemberLocation("", "west", 1, ""), true);
    assertThat(warnings(ZONES)).isEmpty();
    api.apply(CommandRequest.of(new AgentCommand.CloseSession(west)));
    assertThat(warnings(ZONES)).isEmpty();
  }

  @Test
  void validationAndApplyWarnToo() {
    join("g", "a", MemberLocation.UNKNOWN, true);

    assertThat(
            admin
                .updateGroup(update("g", ZONES).setValidateOnly(true).build())
                .getGroup()
                .getWarningsList())
        .singleElement()
        .asString()
        .contains("east, west");
    ApplyGroupsRequest apply =
        ApplyGroupsRequest.newBuilder()
            .setId(id())
            .addGroups(GroupToApply.newBuilder().setName("g").setSpec(ZONES))
            .setValidateOnly(true)
            .build();
    assertThat(admin.applyGroups(apply).getGroups(0).getWarningsList())
        .singleElement()
        .asString()
        .contains("east, west");
  }

  @Test
  void spreadNeedsAMemberThatReportsTheAttribute() {
    GroupSpec spread =
        GroupSpec.newBuilder()
            .setMode(Mode.MODE_N_ACTIVE)
            .setSlots(2)
            .setSpread(Spread.SPREAD_ZONE)
            .build();
    admin.createGroup(create("n").setSpec(spread).build());
    GetGroupRequest get = GetGroupRequest.newBuilder().setName("n").build();

    join("n", "a", new MemberLocation("host", "", 1, ""), true);
    assertThat(admin.getGroup(get).getGroup().getWarningsList())
        .containsExactly("spread has no effect: no present member reports its zone");
    join("n", "b", new MemberLocation("", "east", 1, ""), true);
    assertThat(admin.getGroup(get).getGroup().getWarningsList()).isEmpty();
  }

  @Test
  void replicationNeedsMembersThatReportTheirData() {
    join("g", "a", MemberLocation.UNKNOWN, true);
    assertThat(
            warnings(
                GroupSpec.newBuilder().setReplication(Replication.REPLICATION_SYNCHRONOUS).build()))
        .singleElement()
        .asString()
        .contains("report no copy of the data: a;");
  }

  @Test
  void anAsynchronousGroupNeedsServicesThatCanDetach() {
    Scenario scenario = new Scenario();
    Function<String, List<String>> warningsAfter =
        commands -> {
          scenario.continueWith(commands);
          return MemberWarnings.of(
              scenario.state(), "db", scenario.state().group("db").info().spec());
        };
    String join =
        "> open %1$s\n> join %1$s db %1$s READY releases=1\n> replica %1$s db 10 detaches=%2$d\n";
    scenario.continueWith("> create db set.REPLICATION=2\n");

    assertThat(warningsAfter.apply(join.formatted("b", 0))).isEmpty();
    assertThat(warningsAfter.apply(join.formatted("c", 1)))
        .singleElement()
        .asString()
        .contains("can discard", "cannot detach: b;");
    assertThat(warningsAfter.apply("> replica b db 10 detaches=1\n")).isEmpty();
  }

  @Test
  void maxLagNeedsAPosition() {
    GroupSpec lag =
        GroupSpec.newBuilder().setPreference(Preference.newBuilder().setMaxLag(10)).build();
    long session = join("g", "a", MemberLocation.UNKNOWN, true);
    assertThat(warnings(lag))
        .containsExactly("max-lag has no effect: no present member reports a position");

    Renewal renewal = new Renewal(session, 1).with(Map.of("g", new ReplicationProgress(7, -1)));
    StateMachine.apply(
        api.state,
        TestCommands.round(new RoundId(new UUID(0, 2), 1), 0, List.of(renewal), List.of()));
    assertThat(warnings(lag)).isEmpty();
  }

  @Test
  void membersWithoutAPeerAddressAreNamedUpToALimit() {
    List.of("a", "b", "c", "d", "e").forEach(id -> join("g", id, MemberLocation.UNKNOWN, true));
    join("g", "f", new MemberLocation("", "", 1, "f:1"), true);

    assertThat(
            warnings(
                GroupSpec.newBuilder()
                    .setFailover(
                        FailoverPolicy.newBuilder()
                            .setOnCoordinatorLoss(
                                CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE))
                    .build()))
        .singleElement()
        .asString()
        .endsWith("without a peer address: a, b, c and 2 more");
  }

  @Test
  void preferencesMustNameAMemberAndLeaveACandidate() {
    join("g", "a", MemberLocation.UNKNOWN, true);

    assertThat(warnings(priority("x", 5))).singleElement().asString().endsWith("no member named x");
    assertThat(warnings(priority("a", -1))).singleElement().asString().endsWith("priority below 0");
    assertThat(warnings(priority("a", 5))).isEmpty();
  }

  private static GroupSpec priority(String member, int priority) {
    return GroupSpec.newBuilder()
        .setPreference(
            Preference.newBuilder()
                .putMembers(member, MemberPreference.newBuilder().setPriority(priority).build()))
        .build();
  }

  @Test
  void aLongDeadlineAndAbortNeedAgentsThatHandleReleaseRequests() {
    GroupSpec slow = GroupSpec.newBuilder().setDemoteMillis(300_000).build();
    GroupSpec abort =
        GroupSpec.newBuilder()
            .setOnDemoteDeadline(OnDemoteDeadline.ON_DEMOTE_DEADLINE_ABORT)
            .build();
    join("g", "new", MemberLocation.UNKNOWN, true);
    assertThat(warnings(slow)).isEmpty();

    join("g", "old", MemberLocation.UNKNOWN, false);
    assertThat(warnings(slow))
        .singleElement()
        .asString()
        .startsWith("a demote-deadline above")
        .endsWith(": old");
    assertThat(warnings(abort))
        .singleElement()
        .asString()
        .startsWith("on-demote-deadline: abort")
        .endsWith(": old");
  }
}
