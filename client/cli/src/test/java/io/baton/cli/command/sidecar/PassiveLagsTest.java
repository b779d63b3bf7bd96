package io.baton.cli.command.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.Member;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Replica;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class PassiveLagsTest {
  @Test
  void aReplicaMustFollowAndHaveAKnownLag() {
    List<Member> members =
        List.of(
            member("a", 0)
                .setSlotsHeld(1)
                .setReplica(Replica.newBuilder().setFollowing(true).setAppliedLag(0))
                .build(),
            member("b", 0)
                .setReplica(Replica.newBuilder().setFollowing(true).setAppliedLag(7))
                .build(),
            member("c", 0).setReplica(Replica.newBuilder().setAppliedLag(0)).build(),
            member("d", 0).setReplica(Replica.newBuilder().setFollowing(true)).build(),
            member("e", 5).build());

    assertThat(PassiveLags.of(true, members)).isEqualTo(Map.of("b", OptionalLong.of(7)));
  }

  @Test
  void aReplicaThatReceivesButDoesNotReplayHasTheLagThatAReaderSees() {
    Replica.Builder stalled =
        Replica.newBuilder().setFollowing(true).setLag(0).setAppliedLag(19_000_000);

    assertThat(PassiveLags.of(true, List.of(member("b", 0).setReplica(stalled).build())))
        .isEqualTo(Map.of("b", OptionalLong.of(19_000_000)));
  }

  @Test
  void withoutReplicationTheLagIsTheDistanceToTheActivePosition() {
    List<Member> members =
        List.of(
            member("a", 50).setSlotsHeld(1).build(),
            member("b", 40).build(),
            member("c", 60).build(),
            member("d", 0).build(),
            member("e", 50).setPresence(Presence.PRESENCE_GONE).build());

    assertThat(PassiveLags.of(false, members))
        .isEqualTo(
            Map.of("b", OptionalLong.of(10), "c", OptionalLong.of(0), "d", OptionalLong.empty()));
    assertThat(PassiveLags.of(false, members.subList(1, 2)))
        .containsEntry("b", OptionalLong.empty());
  }

  private static Member.Builder member(String id, long position) {
    Member.Builder member = Member.newBuilder().setId(id).setPresence(Presence.PRESENCE_PRESENT);
    member.getProgressBuilder().setPosition(position);
    return member;
  }
}
