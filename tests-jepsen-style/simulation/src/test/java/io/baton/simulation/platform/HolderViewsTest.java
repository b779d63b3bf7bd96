package io.baton.simulation.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.grpc.InboundCodec;
import io.baton.agent.internal.transport.HolderViews;
import io.baton.coordinator.rpc.codec.HolderViewCodec;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.GroupView;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the views of holders that a coordinator sends as changes, and an agent completes. */
final class HolderViewsTest {
  private final HolderViewCodec codec = new HolderViewCodec();

  private static CoordinatorMessage message(GroupView view) {
    return CoordinatorMessage.newBuilder().setGroupView(view).build();
  }

  private static ToAgent.Active holder(int slot, long epoch, boolean started) {
    return new ToAgent.Active(slot, epoch, "m" + epoch, "host:80", Map.of("rack", "r1"), started);
  }

  @Test
  void theChangesAddUpToTheCompleteViewAndAreNoLargerThanWhatChanged() {
    SplittableRandom random = new SplittableRandom(1);
    HolderViews agent = new HolderViews();
    Map<Integer, ToAgent.Active> holders = new TreeMap<>();
    List<ToAgent.Active> sent = null;
    for (long revision = 1; revision <= 2_000; revision++) {
      int changes = random.nextInt(4);
      for (int i = 0; i < changes; i++) {
        int slot = random.nextInt(40);
        if (random.nextInt(3) == 0) {
          holders.remove(slot);
        } else {
          holders.put(slot, holder(slot, random.nextInt(3), random.nextBoolean()));
        }
      }
      ToAgent.GroupView view =
          new ToAgent.GroupView(1, revision, "g", 40, List.copyOf(holders.values()));

      GroupView wire = codec.encode(view, sent);

      assertThat(agent.decode(message(wire)))
          .isEqualTo(InboundCodec.message(message(codec.encode(view, null))));
      if (sent != null) {
        assertThat(wire.getActiveCount() + wire.getFreeSlotsCount()).isLessThanOrEqualTo(changes);
      }
      sent = random.nextInt(50) == 0 ? null : view.active();
    }
  }
}
