package io.baton.coordinator.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class PeerReconnectorTest {
  @Test
  void anUnreachablePeerDoesNotBlockTheOthers() {
    CountDownLatch unblock = new CountDownLatch(1);
    List<String> reset = new CopyOnWriteArrayList<>();
    PeerReconnector reconnector =
        new PeerReconnector(peer -> {
          if (peer.equals("gone")) {
            awaitUninterrupted(unblock);
          }
          reset.add(peer);
        });

    reconnector.reconnect(List.of("gone", "well"));
    await().until(() -> reset.equals(List.of("well")));
    await()
        .until(() -> {
          reconnector.reconnect(List.of("gone", "well"));
          return reset.size() >= 3;
        });
    assertThat(reset).doesNotContain("gone");

    unblock.countDown();
    await().until(() -> reset.stream().filter("gone"::equals).count() == 1);
    reconnector.close();
  }

  private static void awaitUninterrupted(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
