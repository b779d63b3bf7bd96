package io.baton.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ConnectionRouterTest {
  private static final Backend FIRST = target("a", 17);
  private static final Backend SECOND = target("b", 23);
  private static final Routes RELEASING_FIRST =
      Routes.toActive(Optional.empty(), Optional.of(FIRST), Optional.empty());

  private final ConnectionRouter router = new ConnectionRouter();
  private final List<String> events = new ArrayList<>();

  @Test
  void holdsANewConnectionWhileNoMemberIsActive() {
    router.register(connection("x"));
    assertThat(events).isEmpty();

    router.setActive(Optional.of(FIRST));

    assertThat(events).containsExactly("x to a");
  }

  @Test
  void retiresAConnectionWhenItsMemberHasStoppedAndDisconnectsItWhenTheNextIsActive() {
    router.setActive(Optional.of(FIRST));
    router.register(connection("x"));

    router.setRoutes(RELEASING_FIRST);
    router.register(connection("y"));
    assertThat(events).containsExactly("x to a");

    router.setActive(Optional.empty());
    assertThat(events).containsExactly("x to a", "x retired");

    router.setActive(Optional.of(SECOND));
    assertThat(events).containsExactly("x to a", "x retired", "x disconnected", "y to b");
  }

  @Test
  void keepsConnectionsIfTheActiveMemberAndEpochStayTheSame() {
    router.setActive(Optional.of(FIRST));
    router.register(connection("x"));

    router.setActive(Optional.of(target("a", 17)));
    router.setRoutes(RELEASING_FIRST);
    router.setActive(Optional.of(FIRST));

    assertThat(events).containsExactly("x to a");
  }

  @Test
  void disconnectsIfTheEpochChangesAtTheSameAddress() {
    router.setActive(Optional.of(FIRST));
    router.register(connection("x"));

    router.setActive(Optional.of(target("a", 42)));

    assertThat(events).containsExactly("x to a", "x disconnected");
  }

  @Test
  void doesNotRouteAnUnregisteredConnection() {
    ConnectionRouter.Connection closed = connection("x");
    router.register(closed);
    router.unregister(closed);

    router.setActive(Optional.of(FIRST));

    assertThat(events).isEmpty();
  }

  private ConnectionRouter.Connection connection(String name) {
    return new ConnectionRouter.Connection() {
      @Override
      public void routeTo(Backend target) {
        events.add(name + " to " + target.address().getHostString());
      }

      @Override
      public void disconnect() {
        events.add(name + " disconnected");
      }

      @Override
      public void retire() {
        events.add(name + " retired");
      }
    };
  }

  private static Backend target(String host, long epoch) {
    return new Backend(InetSocketAddress.createUnresolved(host, 80), epoch);
  }
}
