package io.baton.agent.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.watch.GroupSnapshot;
import io.baton.proto.v1.ActiveSlot;
import io.baton.proto.v1.GroupChanges;
import io.baton.proto.v1.PresentMember;
import io.baton.proto.v1.WatchGroupResponse;
import org.junit.jupiter.api.Test;

/** Tests whether a watch lists a holder as active or as releasing during a handover. */
final class GroupViewAssemblerTest {
  private final GroupViewAssembler assembler = new GroupViewAssembler("orders");

  private GroupSnapshot after(boolean revoked, boolean releasing) {
    ActiveSlot.Builder slot =
        ActiveSlot.newBuilder().setMember("a").setRevoked(revoked).setReleasing(releasing);
    GroupChanges.Builder changes =
        GroupChanges.newBuilder()
            .addActives(slot)
            .addMembers(PresentMember.newBuilder().setId("a"));
    assertThat(assembler.accept(WatchGroupResponse.newBuilder().setChanges(changes).build()))
        .isTrue();
    return assembler.takeView().snapshot();
  }

  @Test
  void aHolderIsReleasingUntilTheHandoverIsAbortedOrForced() {
    GroupSnapshot requested = after(true, true);
    GroupSnapshot aborted = after(false, false);
    GroupSnapshot forced = after(true, false);

    assertThat(requested.actives()).isEmpty();
    assertThat(requested.releasing()).containsOnlyKeys(0);
    assertThat(aborted.actives()).containsOnlyKeys(0);
    assertThat(aborted.releasing()).isEmpty();
    assertThat(forced.actives()).isEmpty();
    assertThat(forced.releasing()).isEmpty();
  }
}
