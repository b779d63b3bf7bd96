package io.baton.agent.internal.watch;

import com.google.protobuf.InvalidProtocolBufferException;
import io.baton.proto.v1.ActiveSlot;
import io.baton.proto.v1.GroupChanges;
import io.baton.proto.v1.GroupOutline;
import io.baton.proto.v1.GroupSnapshot;
import io.baton.proto.v1.PresentMember;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.WatchGroupResponse;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Warms up the watch code by processing synthetic updates repeatedly. The first handover may come
 * after weeks without changes. A router then has only milliseconds to react, so the code should
 * already be loaded and compiled.
 */
final class WatchWarmUp {
  private static final int ITERATIONS = 500;
  private static final AtomicBoolean STARTED = new AtomicBoolean();

  private WatchWarmUp() {}

  /**
   * Runs the warm-up on the executor, but only on the first call in this process. It takes less
   * than half a second.
   */
  static void runOnce(Executor executor) {
    if (STARTED.compareAndSet(false, true)) {
      try {
        executor.execute(WatchWarmUp::run);
      } catch (RejectedExecutionException closed) {
        // The runtime is closed, so there is nothing to warm up for.
      }
    }
  }

  private static void run() {
    GroupViewAssembler assembler = new GroupViewAssembler("warm-up");
    try {
      for (int i = 1; i <= ITERATIONS; i++) {
        boolean complete = assembler.accept(WatchGroupResponse.parseFrom(message(i).toByteArray()));
        assert complete;
        var _ = assembler.takeView().snapshot().ownerOf(0);
      }
    } catch (InvalidProtocolBufferException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /**
   * Returns a snapshot as the first message, and then changes in which the slot is held, revoked
   * and freed in turn.
   */
  private static WatchGroupResponse message(int number) {
    WatchGroupResponse.Builder message = WatchGroupResponse.newBuilder().setRevision(number);
    if (number == 1) {
      return message
          .setSnapshot(
              GroupSnapshot.newBuilder()
                  .setBegins(true)
                  .setGroup(GroupOutline.newBuilder().setSlots(1))
                  .addMembers(member(number)))
          .build();
    }
    ActiveSlot.Builder slot =
        ActiveSlot.newBuilder().setMember("a").setJoinRevision(1).setEpoch(number);
    GroupChanges.Builder changes = GroupChanges.newBuilder().addMembers(member(number));
    return switch (number % 3) {
      case 0 -> message.setChanges(changes.addActives(slot.setStarted(true))).build();
      case 1 -> message.setChanges(changes.addActives(slot.setRevoked(true))).build();
      default -> message.setChanges(changes.addFreeSlots(0)).build();
    };
  }

  private static PresentMember member(int number) {
    return PresentMember.newBuilder()
        .setId("a")
        .setJoinRevision(1)
        .setAddress("10.0.0.1:" + (8_000 + number))
        .setReadiness(Readiness.READINESS_READY)
        .putMetadata("zone", "a")
        .build();
  }
}
