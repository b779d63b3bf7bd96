package io.baton.coordinator.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class PeerReconnectorTest {
  @Test
  void aPeerWhoseHostIsGoneHoldsUpNothing() {
    CountDownLatch gone = new CountDownLatch(1);
    List<String> reset = new CopyOnWriteArrayList<>();
    PeerReconnector reconnections =
        new PeerReconnector(
            peer -> {
              if (peer.equals("gone")) {
                awaitUninterrupted(gone);
              }
              reset.add(peer);
            });

    reconnections.begin(List.of("gone", "well"));
    await().until(() -> reset.equals(List.of("well")));
    await()
        .until(
            () -> {
              reconnections.begin(List.of("gone", "well"));
              return reset.size() >= 3;
            });
    assertThat(reset).doesNotContain("gone");

    gone.countDown();
    await().until(() -> reset.stream().filter("gone"::equals).count() == 1);
    reconnections.close();
  }

  private static void awaitUninterrupted(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
