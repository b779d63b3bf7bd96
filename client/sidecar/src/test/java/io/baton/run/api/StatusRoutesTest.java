package io.baton.run.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupWatch;
import io.baton.run.api.http.Exchange;
import io.baton.run.api.http.Refusal;
import io.baton.run.api.http.SocketServer;
import io.baton.run.os.UnixSocket;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
@Timeout(60)
final class StatusRoutesTest {
  private static final int MAX_STREAMS = 4;

  private final GrantThreads threads = new GrantThreads(MAX_STREAMS, _ -> {});
  private final StatusRoutes routes =
      new StatusRoutes(
          "a", new MemberSlots(new GroupTerms(Optional.empty())), unconnectedWatch(), threads);

  @Test
  void watchesLeaveHalfOfTheRoomToGrants(@TempDir Path directory) throws Exception {
    Path path = directory.resolve("socket");
    SocketServer.Limits limits = new SocketServer.Limits(8, Duration.ofMinutes(1));
    List<SocketChannel> clients = new ArrayList<>();
    UnixSocket listener = UnixSocket.listen(path);
    try (SocketServer _ = new SocketServer(listener, limits, _ -> new Watcher(), _ -> {})) {
      List<String> statuses = new ArrayList<>();
      for (int i = 0; i < MAX_STREAMS; i++) {
        clients.add(SocketChannel.open(UnixDomainSocketAddress.of(path)));
        statuses.add(watch(clients.getLast()));
      }

      assertThat(statuses).containsExactly("200", "200", "503", "503");
      threads.reserve();
      threads.reserve();
    } finally {
      listener.close();
      for (SocketChannel client : clients) {
        client.close();
      }
    }
  }

  /** Requests a watch, and returns the status code. */
  private static String watch(SocketChannel client) throws IOException {
    client.write(UTF_8.encode("GET /v1/watch HTTP/1.1\r\n\r\n"));
    return new BufferedReader(Channels.newReader(client, UTF_8)).readLine().substring(9, 12);
  }

  private static GroupWatch unconnectedWatch() {
    return (GroupWatch)
        Proxy.newProxyInstance(
            GroupWatch.class.getClassLoader(),
            new Class<?>[] {GroupWatch.class},
            (_, method, _) ->
                method.getName().equals("latest") ? GroupSnapshot.unknown("g") : false);
  }

  private final class Watcher implements SocketServer.Caller {
    @Override
    public boolean isCommand() {
      return false;
    }

    @Override
    public void serve(Exchange exchange) {
      try {
        routes.watch(exchange);
      } catch (Refusal refusal) {
        exchange.refuse(refusal);
      }
    }
  }
}
