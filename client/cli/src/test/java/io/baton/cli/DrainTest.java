package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.DrainResponse;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.GetDrainRequest;
import io.baton.proto.v1.GetDrainResponse;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.ListMembersResponse;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.MemberName;
import io.baton.proto.v1.Move;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Site;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests {@code baton drain} and {@code baton undrain}. A drain completes when its target holds no
 * leases. An undrain reports any other drain that still applies.
 */
@Timeout(30)
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
final class DrainTest {
  private static final DrainResponse ACCEPTED = DrainResponse.getDefaultInstance();

  private final FakeCoordinator coordinator = new FakeCoordinator();

  @AfterEach
  void stop() {
    coordinator.close();
  }

  // Draining a member

  @Test
  void aMemberIsDrainedOnceItsLeaseHasMoved() {
    coordinator.replies(ACCEPTED).replies(leases(lease("scheduler", "sched-a"))).replies(leases());

    CommandRun run = run("drain scheduler sched-a --reason kernel");

    assertThat(run.out()).isEqualTo("sched-a of scheduler is drained.\n");
    assertThat(run.err())
        .matches("baton: waiting for sched-a of scheduler \\(timeout at [0-9:]{8} UTC\\)\n");
    assertThat(run.code()).isZero();
    assertThat(coordinator.requests(GetDrainRequest.class)).hasSize(2);
    DrainRequest request = coordinator.requests(DrainRequest.class).get(0);
    assertThat(request.getMember())
        .isEqualTo(MemberName.newBuilder().setGroup("scheduler").setMember("sched-a").build());
    assertThat(request.getActor().getReason()).isEqualTo("kernel");
  }

  @Test
  void aTimeoutListsTheRemainingHoldersWithReasons() {
    coordinator.replies(ACCEPTED).replies(leases(lease("scheduler", "sched-a")));

    CommandRun run = run("drain scheduler sched-a --timeout 1s");

    assertThat(run.code()).isEqualTo(7);
    assertThat(run.out()).isEmpty();
    assertThat(run.err())
        .contains(
            "sched-a of scheduler still holds leases after 1s; the drain continues. Remaining"
                + " holders:")
        .contains("no member can take over yet; for details, run: baton explain scheduler");
  }

  @Test
  void noWaitDoesNotReportTheDrainAsComplete() {
    coordinator.replies(ACCEPTED);

    CommandRun run = run("drain scheduler sched-a --no-wait");

    assertThat(run.code()).isZero();
    assertThat(run.out())
        .isEqualTo(
            "sched-a of scheduler is being drained. To see its remaining leases: baton leases\n");
    assertThat(coordinator.requests(GetDrainRequest.class)).isEmpty();
  }

  @Test
  void keepsWaitingThroughALeaderChange() {
    coordinator.replies(ACCEPTED);
    for (int attempt = 0;
        attempt < 5;
        attempt++) { // one more than the attempts of a single request
      coordinator.doesNotRespond();
    }
    coordinator.replies(leases());

    CommandRun run = run("drain scheduler sched-a");

    assertThat(run.out()).isEqualTo("sched-a of scheduler is drained.\n");
    assertThat(run.code()).isZero();
  }

  @Test
  void aFailedWaitReportsThatTheDrainContinues() {
    coordinator
        .replies(ACCEPTED)
        .refuses(Status.Code.UNAVAILABLE, ErrorCode.ERROR_CODE_NOT_LEADER, "", "no leader");

    CommandRun run = run("drain scheduler sched-a --timeout 1s");

    assertThat(run.code()).isEqualTo(4);
    assertThat(run.err())
        .contains("there is no leader", "; the drain was accepted and continues\n");
  }

  /** The drain request loses two attempts of 1.5 s each, which leaves one second for the wait. */
  @Test
  void theRequestAndTheWaitShareOneTimeout() {
    coordinator.doesNotRespond().doesNotRespond().replies(ACCEPTED).doesNotRespond();

    CommandRun run = run("drain scheduler sched-a --timeout 4s");

    assertThat(run.code()).isNotZero();
    assertThat(coordinator.requests(GetDrainRequest.class)).hasSizeLessThan(2);
  }

  // Draining a host

  @Test
  void aHostIsDrainedOnceNoneOfItsMembersHoldsALease() {
    ListMembersResponse members =
        members(
            memberOn("rack1", "cart", "a"),
            memberOn("rack1", "search", "a"),
            memberOn("rack2", "cart", "b"));
    Lease waiting = lease("search", "a").toBuilder().setDrainWaitsFor("cart").build();
    coordinator
        .replies(members)
        .replies(ACCEPTED)
        .replies(leases(lease("cart", "a"), waiting))
        .replies(leases(waiting))
        .replies(leases())
        .replies(members);

    CommandRun run = run("drain --host rack1");

    assertThat(run.out()).isEqualTo("Host rack1 is drained.\n");
    assertThat(run.err().replaceAll(" \\(timeout at .*", ""))
        .isEqualTo("baton: waiting for a of cart, a of search\nbaton: waiting for a of search\n");
    assertThat(run.code()).isZero();
    assertThat(coordinator.requests(DrainRequest.class).get(0).getHost()).isEqualTo("rack1");
  }

  @Test
  void aHostThatNoMemberHasReportedIsRefused() {
    Member gone =
        memberOn("rack3", "cart", "c").toBuilder().setPresence(Presence.PRESENCE_GONE).build();
    coordinator.replies(
        members(memberOn("rack1", "cart", "a"), memberOn("rack2", "cart", "b"), gone));

    CommandRun run = run("drain --host rak1");

    assertThat(run.code()).isEqualTo(5);
    assertThat(run.out()).isEmpty();
    assertThat(run.err())
        .contains(
            "no present or former member reports that host (reported hosts: rack1, rack2, rack3)")
        .contains("nothing was drained", "--skip-host-check");
    assertThat(coordinator.requests(DrainRequest.class)).isEmpty();
  }

  @Test
  void aHostCanBeDrainedAheadOfItsFirstMember() {
    coordinator.replies(members()).replies(ACCEPTED).replies(leases()).replies(members());

    CommandRun run = run("drain --host rack9 --skip-host-check");

    assertThat(run.code()).isZero();
    assertThat(run.out()).isEqualTo("Host rack9 is drained.\n");
    assertThat(run.err()).contains("warning: cannot verify host rack9");
  }

  @Test
  void aLeaseHolderWithoutAHostMightBeOnTheHost() {
    Member holder = memberOn("", "search", "old").toBuilder().setEpoch(7).build();
    coordinator.replies(
        members(memberOn("rack1", "cart", "a"), holder, memberOn("", "search", "standby")));

    CommandRun run = run("drain --host rack1");

    assertThat(run.code()).isEqualTo(5);
    assertThat(run.err())
        .contains("report no host and might run on it: old of search. Set their host");
    assertThat(coordinator.requests(DrainRequest.class)).isEmpty();
  }

  @Test
  void aLeaseThatMovesToAMemberWithoutAHostFailsTheDrain() {
    Member standby = memberOn("", "cart", "old");
    coordinator
        .replies(members(memberOn("rack1", "cart", "a"), standby))
        .replies(ACCEPTED)
        .replies(leases())
        .replies(members(memberOn("rack1", "cart", "a"), standby.toBuilder().setEpoch(9).build()));

    CommandRun run = run("drain --host rack1");

    assertThat(run.code()).isEqualTo(5);
    assertThat(run.out()).isEmpty();
    assertThat(run.err()).contains("old of cart", "the members that report the host are drained");
  }

  @ParameterizedTest
  @CsvSource({
    "VM1, vm1",
    "vm1, VM1",
    "vm1, vm1.example.com",
    "vm1.example.com., vm1",
    "vm1.a, vm1.a"
  })
  void aHostIsDrainedUnderTheNameThatItsMembersReport(String typed, String reported) {
    coordinator
        .replies(members(memberOn(reported, "cart", "a"), memberOn("vm10", "cart", "b")))
        .replies(ACCEPTED);

    assertThat(run("drain --no-wait --host " + typed).code()).isZero();
    assertThat(coordinator.requests(DrainRequest.class).get(0).getHost()).isEqualTo(reported);
  }

  @ParameterizedTest
  @CsvSource({
    "vm1, vm1, vm1.example.com, several names",
    "vm1, vm1.a, vm1.b, several names",
    "vm1.c, vm1.a, vm1.b, no present or former member"
  })
  void aHostNameWithoutExactlyOneMatchIsRefused(
      String typed, String firstHost, String secondHost, String error) {
    coordinator.replies(
        members(memberOn(firstHost, "cart", "a"), memberOn(secondHost, "cart", "b")));

    CommandRun run = run("drain --host " + typed);

    assertThat(run.code()).isEqualTo(5);
    assertThat(run.err()).contains(error);
  }

  @Test
  void undrainMatchesHostNamesLikeDrain() {
    coordinator.replies(status("vm1.example.com", "")).replies(ACCEPTED);

    assertThat(run("undrain --host VM1").out())
        .isEqualTo("Host vm1.example.com may be active again.\n");
    assertThat(coordinator.requests(DrainRequest.class).get(0).getHost())
        .isEqualTo("vm1.example.com");
  }

  // Undraining

  @Test
  void anUndrainedMemberMayBeActiveAgain() {
    coordinator.replies(status("", "sched-a")).replies(ACCEPTED);

    assertThat(run("undrain scheduler sched-a").out())
        .isEqualTo("sched-a of scheduler may be active again.\n");
    assertThat(coordinator.requests(DrainRequest.class).get(0).getUndrain()).isTrue();
  }

  @Test
  void aMemberStaysDrainedWhileItsHostIsDrained() {
    coordinator.replies(status("rack1", "sched-a")).replies(ACCEPTED);

    assertThat(run("undrain scheduler sched-a").out())
        .isEqualTo(
            "sched-a of scheduler is still drained, because its host is. Try: baton undrain --host"
                + " rack1\n");
  }

  @Test
  void undrainingAMemberThatIsNotDrainedListsTheDrainedMembers() {
    coordinator.replies(status("rack2", "sched-a")).replies(ACCEPTED);
    assertThat(run("undrain scheduler shed-a").out())
        .isEqualTo("shed-a of scheduler was not drained; currently drained: sched-a\n");
  }

  @Test
  void undrainingAHostThatIsNotDrainedListsTheDrainedHosts() {
    coordinator.replies(status("rack2", "sched-a")).replies(ACCEPTED);
    assertThat(run("undrain --host rak2").out())
        .isEqualTo("Host rak2 was not drained; currently drained: rack2\n");
  }

  @Test
  void undrainingAHostListsMembersThatAreStillDrainedIndividually() {
    coordinator.replies(status("rack1", "sched-a")).replies(ACCEPTED);

    CommandRun run = run("undrain --host rack1 -o json");

    assertThat(run.out()).startsWith("{");
    assertThat(run.err())
        .contains(
            "is no longer drained, but these members are still drained individually: sched-a of"
                + " scheduler");
  }

  // Helpers

  private static GetStatusResponse status(String drainedHost, String drainedMember) {
    GetStatusResponse.Builder status =
        GetStatusResponse.newBuilder()
            .addGroups(Group.newBuilder().setName("scheduler").addDrained(drainedMember))
            .addMembers(memberOn("rack1", "scheduler", "sched-a"));
    return drainedHost.isEmpty() ? status.build() : status.addDrainedHosts(drainedHost).build();
  }

  private static Member memberOn(String host, String group, String id) {
    return Samples.member(id).setGroup(group).setSite(Site.newBuilder().setHost(host)).build();
  }

  private static ListMembersResponse members(Member... members) {
    return ListMembersResponse.newBuilder().addAllMembers(Arrays.asList(members)).build();
  }

  private static Lease lease(String group, String member) {
    return Samples.lease().toBuilder().setGroup(group).setMember(member).build();
  }

  private static GetDrainResponse leases(Lease... leases) {
    return SampleMoves.remaining(
        Arrays.stream(leases).map(SampleMoves::holding).toArray(Move.Builder[]::new));
  }

  private CommandRun run(String line) {
    List<String> all = new ArrayList<>(List.of(line.split(" ")));
    all.addAll(List.of("-e", coordinator.address()));
    return CommandRun.of(all.toArray(String[]::new));
  }
}
