package io.baton.run.api;

import static io.baton.run.api.SlotQueue.ANY;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.api.SlotQueue.Ticket;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SlotQueueTest {
  private static final List<Integer> ROLE = List.of(0);

  private final SlotQueue queue = new SlotQueue();

  @Test
  void aSlotHasOneHolderAndWaitersAreServedInOrder() {
    Ticket first = add(ANY, false);
    Ticket gone = add(ANY, false);
    Ticket last = add(ANY, false);
    assertThat(queue.assign(List.of())).isEmpty();
    assertThat(queue.assign(ROLE)).containsExactly(first);

    queue.remove(gone);
    assertThat(queue.assign(ROLE)).isEmpty();
    queue.remove(first);

    assertThat(queue.assign(ROLE)).containsExactly(last);
  }

  @Test
  void sharedRequestsHoldTogetherButDoNotOvertakeAnExclusiveOne() {
    List<Ticket> readers = List.of(add(ANY, true), add(ANY, true));
    Ticket writer = add(ANY, false);
    add(ANY, true);
    assertThat(queue.assign(ROLE)).isEqualTo(readers);

    queue.remove(readers.get(0));
    assertThat(queue.assign(ROLE)).isEmpty();
    queue.remove(readers.get(1));

    assertThat(queue.assign(ROLE)).containsExactly(writer);
  }

  @Test
  void aRequestForAnotherMembersSlotBlocksNobody() {
    Ticket elsewhere = add(1, false);
    Ticket specific = add(2, false);
    Ticket any = add(ANY, false);

    assertThat(queue.assign(List.of(2, 5))).containsExactly(specific, any);
    assertThat(List.of(elsewhere, specific, any)).map(Ticket::slot).containsExactly(ANY, 2, 5);
  }

  @Test
  void aTicketThatIsPutBackKeepsItsTurn() {
    Ticket first = add(ANY, false);
    add(ANY, false);
    assertThat(queue.assign(ROLE)).containsExactly(first);

    queue.putBack(first);

    assertThat(queue.hasHolders()).isFalse();
    assertThat(queue.assign(ROLE)).containsExactly(first);
  }

  private Ticket add(int slot, boolean shared) {
    Ticket ticket = new Ticket(slot, shared);
    queue.add(ticket);
    return ticket;
  }
}
