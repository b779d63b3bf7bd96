package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.baton.cli.text.Display;
import io.baton.cli.text.ListTables;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.HolderFault;
import io.baton.proto.v1.ListLeasesResponse;
import io.baton.proto.v1.ListMembersResponse;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Readiness;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the output of {@code baton status} for scripts, and when the active members are unknown
 * because there is no leader.
 */
@Timeout(30)
final class StatusCommandTest {
  // Output for scripts

  @Test
  void checkReportsTheHealthInItsExitCode() {
    CommandRun run = run("status --check", status(healthy("orders")));
    assertThat(run.out()).isEqualTo("OK: cluster prod, groups: 1\n");
    assertThat(run.code()).isZero();

    run = run("status --check", status(healthy("orders"), withoutStandby("web")));
    assertThat(run.out()).startsWith("WARNING: cluster prod, groups: 2\n  web has no standby");
    assertThat(run.code()).isEqualTo(10);

    run = run("status --check", status(healthy("orders"), withoutStandby("web"), down("cart")));
    assertThat(run.out())
        .startsWith("DOWN: cluster prod, groups: 3\n")
        .contains("cart has no active member");
    assertThat(run.code()).isEqualTo(11);
  }

  @Test
  void ignoringACodeThatWasMergedIntoAnotherIsAnError() {
    CommandRun run = run("status --check --ignore host-drained", status(healthy("orders")));

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).contains("host-drained", "changelog");
  }

  @Test
  void aLimitedAccountIsToldWhichGroupsItSees() {
    GetStatusResponse.Builder status = status(healthy("orders")).addLimitedToGroups("ord*");

    assertThat(run("status", status).out()).contains("limited to the groups ord*");
    assertThat(run("status cart", status).err()).contains("\"cart\"; this account is limited");
  }

  @Test
  void aCheckOfOneGroupIgnoresOtherGroups() {
    GetStatusResponse.Builder status = status(healthy("orders"), down("cart"));

    CommandRun orders = run("status --check orders", status);
    CommandRun cart = run("status --check cart", status);
    CommandRun missing = run("status --check card", status);

    assertThat(orders.out()).isEqualTo("OK: group orders, active: sched-b\n");
    assertThat(orders.code()).isZero();
    assertThat(cart.out()).startsWith("DOWN: group cart\n  cart has no active member");
    assertThat(cart.code()).isEqualTo(11);
    assertThat(missing.err()).contains("there is no group \"card\"");
    assertThat(missing.code()).isEqualTo(6);
  }

  @Test
  void jsonAddsHealthAndProblemsToTheResponse() {
    CommandRun run = run("status -o json", status(healthy("orders"), down("cart")));

    JsonObject json = JsonParser.parseString(run.out()).getAsJsonObject();
    assertThat(run.code()).isZero();
    assertThat(json.get("health").getAsString()).isEqualTo("DOWN");
    assertThat(json.getAsJsonArray("problems").get(0).getAsString())
        .startsWith("cart has no active member");
    assertThat(json.getAsJsonArray("groups"))
        .extracting(group -> group.getAsJsonObject().get("health").getAsString())
        .containsExactly("OK", "DOWN");
    assertThat(json.get("revision")).isEqualTo(new JsonPrimitive(10_422));
    assertThat(json.get("drainedHosts").getAsJsonArray()).isEmpty();
  }

  @Test
  void aHungHolderIsDownEverywhereAndItsFramesCannotControlTheTerminal() {
    Group.Builder group = healthy("orders");
    group.getLeasesBuilder(0).setFault(HolderFault.HOLDER_FAULT_HANGS);
    GetStatusResponse.Builder status =
        status(group)
            .addMembers(
                Samples.member("sched-b")
                    .setGroup("orders")
                    .setReadiness(Readiness.READINESS_UNHEALTHY)
                    .setReadinessDetail("stuck: Ledger.post\033[2J"));

    CommandRun check = run("status --check orders", status);

    assertThat(check.code()).isEqualTo(11);
    assertThat(check.out()).startsWith("DOWN: group orders\n").contains("Ledger.post");
    assertThat(run("status", status).out() + check.out())
        .contains("GROUP orders   DOWN   granted to sched-b (not working)")
        .doesNotContain("\033");
    assertThat(ListTables.groups(status.getGroupsList(), Display.PLAIN))
        .contains("no member works: sched-b hangs");
  }

  @Test
  void waitPrintsEachReasonOfTheMemberAsSoonAsItIsKnown() {
    Member.Builder member = Samples.member("sched-a");
    try (FakeCoordinator coordinator = new FakeCoordinator()) {
      coordinator.group = Samples::group;
      for (String detail : List.of("no such program", "check db: refused")) {
        Member waiting =
            member
                .clone()
                .setReadiness(Readiness.READINESS_UNHEALTHY)
                .setReadinessDetail(detail)
                .build();
        coordinator.replies(ListMembersResponse.newBuilder().addMembers(waiting).build());
      }
      coordinator.replies(ListMembersResponse.newBuilder().addMembers(member).build());

      CommandRun run = CommandRun.of("wait", "scheduler", "sched-a", "-e", coordinator.address());

      assertThat(run.err()).containsSubsequence("no such program", "check db: refused");
      assertThat(run.code()).isZero();
    }
  }

  // Without a leader

  @Test
  void theActiveMembersAreUnknownWithoutALeader() {
    CommandRun run = run("status --local", leaderless());

    assertThat(run.out())
        .contains("GROUP orders   UNKNOWN since 2026-11-21T08:06:38.980Z   last active sched-b\n")
        .contains("  LAST ROLE  ")
        .contains("n1 has no leader: the active members are unknown since 2026-11-21T08:06:38.980Z")
        .doesNotContain("OK", "No problems");
    assertThat(run("status --local --check orders", leaderless()).code()).isEqualTo(4);
    assertThat(run("top --local", leaderless()).out()).contains("  UNKNOWN  ");
  }

  @Test
  void aLocalListWarnsIfThereIsNoLeader() {
    try (FakeCoordinator coordinator = new FakeCoordinator()) {
      coordinator.replies(ListLeasesResponse.getDefaultInstance());

      assertThat(CommandRun.of("leases", "--local", "-e", coordinator.address()).err())
          .contains("has no leader, so this output may be stale");
      assertThat(CommandRun.of("leases", "-e", coordinator.address()).err()).isEmpty();
    }
  }

  @Test
  void topShowsTheLastActiveMembersWithoutALeader() {
    assertThat(run("top --count 1 --local", leaderless()).out())
        .contains("LAST ACTIVE", "LAST BY", "UNKNOWN");
  }

  private static GetStatusResponse.Builder leaderless() {
    return status(healthy("orders"))
        .addMembers(Samples.member("sched-b").setGroup("orders"))
        .clearLeaderId()
        .setLocal(true)
        .setAnsweredBy("n1")
        .setKnownAtMillis(Samples.AT - 19_000);
  }

  // Helpers

  private static GetStatusResponse.Builder status(Group.Builder... groups) {
    GetStatusResponse.Builder status =
        GetStatusResponse.newBuilder()
            .setClusterName("prod")
            .setRevision(10_422)
            .setTerm(7)
            .setLeaderId("n1")
            .setAtMillis(Samples.AT);
    for (Group.Builder group : groups) {
      status.addGroups(group);
    }
    return status;
  }

  private static Group.Builder healthy(String name) {
    return Samples.group().toBuilder().setName(name).clearWarnings().setCandidates(1);
  }

  private static Group.Builder withoutStandby(String name) {
    return healthy(name).setCandidates(0);
  }

  private static Group.Builder down(String name) {
    return healthy(name).clearLeases();
  }

  /** Runs a command line against a coordinator that responds with the given status. */
  private static CommandRun run(String line, GetStatusResponse.Builder status) {
    try (FakeCoordinator coordinator = new FakeCoordinator()) {
      coordinator.replies(
          status
              .clone()
              .addCoordinators(Samples.coordinator("n1", coordinator.address(), "LEADER", 0))
              .build());
      List<String> all = new ArrayList<>(List.of(line.split(" ")));
      all.addAll(List.of("-e", coordinator.address()));
      return CommandRun.of(all.toArray(String[]::new));
    }
  }
}
