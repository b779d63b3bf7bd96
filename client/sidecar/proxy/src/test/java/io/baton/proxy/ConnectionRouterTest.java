package io.baton.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ConnectionRouterTest {
  private static final ActiveBackend FIRST = target("a", 17);
  private static final ActiveBackend SECOND = target("b", 23);

  private final ConnectionRouter destination = new ConnectionRouter();
  private final List<String> seen = new ArrayList<>();

  @Test
  void whoComesWhileNobodyIsActiveWaits() {
    destination.arrive(visitor("x"));
    assertThat(seen).isEmpty();

    destination.changed(Optional.of(FIRST));

    assertThat(seen).containsExactly("x to a");
  }

  @Test
  void whoIsThereIsCutWhenTheNextOneIsActiveAndNotBefore() {
    destination.changed(Optional.of(FIRST));
    destination.arrive(visitor("x"));

    destination.changed(Optional.empty());
    destination.arrive(visitor("y"));
    assertThat(seen).containsExactly("x to a");

    destination.changed(Optional.of(SECOND));
    assertThat(seen).containsExactly("x to a", "x disconnected", "y to b");
  }

  @Test
  void newsThatChangeNothingCutNobody() {
    destination.changed(Optional.of(FIRST));
    destination.arrive(visitor("x"));

    destination.changed(Optional.of(target("a", 17)));
    destination.changed(Optional.empty());
    destination.changed(Optional.of(FIRST));

    assertThat(seen).containsExactly("x to a");
  }

  @Test
  void theSameAddressUnderAnotherEpochIsAnotherProcess() {
    destination.changed(Optional.of(FIRST));
    destination.arrive(visitor("x"));

    destination.changed(Optional.of(target("a", 42)));

    assertThat(seen).containsExactly("x to a", "x disconnected");
  }

  @Test
  void whoHasLeftHearsNothingMore() {
    ConnectionRouter.Visitor gone = visitor("x");
    destination.arrive(gone);
    destination.leave(gone);

    destination.changed(Optional.of(FIRST));

    assertThat(seen).isEmpty();
  }

  private ConnectionRouter.Visitor visitor(String name) {
    return new ConnectionRouter.Visitor() {
      @Override
      public void lead(ActiveBackend target) {
        seen.add(name + " to " + target.address().getHostString());
      }

      @Override
      public void cut() {
        seen.add(name + " disconnected");
      }
    };
  }

  private static ActiveBackend target(String host, long epoch) {
    return new ActiveBackend(InetSocketAddress.createUnresolved(host, 80), epoch);
  }
}
